using System.Collections.Concurrent;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>A Kubernetes API on loopback that stores objects and reports them as ready. It validates nothing, runs no pod, and forbids port-forwards.</summary>
internal sealed class FakeApiServer : IDisposable
{
    public const string Kubeconfig = $$"""
        current-context: fake
        contexts: [{ name: fake, context: { cluster: fake, user: fake } }]
        users: [{ name: fake, user: { token: fake } }]
        clusters: [{ name: fake, cluster: { server: "{{Url}}" } }]
        """;

    private const string Url = "http://127.0.0.1:16443/";

    private static readonly string[] s_kinds =
    [
        "Namespace", "ServiceAccount", "ConfigMap", "Secret", "Service", "StatefulSet", "Deployment", "DaemonSet", "Job", "CronJob", "PodDisruptionBudget",
        "NetworkPolicy", "PodMonitor",
    ];

    private readonly HttpListener _listener = new() { Prefixes = { Url } };
    private readonly ConcurrentDictionary<string, JsonNode> _objects = new(StringComparer.Ordinal);

    public FakeApiServer()
    {
        _listener.Start();
        _ = Task.Run(ServeAsync);
    }

    /// <summary>If set, the pod of each new verification Job waits for this reason, until the Job's deadline is patched.</summary>
    public string? PullFailure { get; set; }

    public JsonNode? Find(string plural, string name) => _objects.GetValueOrDefault($"{plural}/{name}");

    public void Dispose() => _listener.Close();

    private static JsonNode Json(string text) => JsonNode.Parse(text)!;

    private static JsonNode Condition(string type) => Json($$"""{ "conditions": [{ "type": "{{type}}", "status": "True" }] }""");

    private static JsonNode Discovery(string kind) =>
        new JsonObject { ["kind"] = kind, ["name"] = PluralOf(kind.ToLowerInvariant()), ["namespaced"] = kind != "Namespace" };

    private static string PluralOf(string singular) => singular.EndsWith('y') ? $"{singular[..^1]}ies" : $"{singular}s";

    private async Task ServeAsync()
    {
        while (true)
        {
            var context = await _listener.GetContextAsync();
            using var reader = new StreamReader(context.Request.InputStream);
            try
            {
                var (status, answer) = Answer(context.Request, await reader.ReadToEndAsync());
                context.Response.StatusCode = status;
                context.Response.ContentType = "application/json";
                context.Response.Close(Encoding.UTF8.GetBytes(answer.ToJsonString()), willBlock: true);
            }
            catch (Exception e) when (e is IOException or HttpListenerException)
            {
                // The client has gone.
            }
        }
    }

    private (int Status, JsonNode Body) Answer(HttpListenerRequest request, string body)
    {
        var segments = request.Url!.AbsolutePath.Split('/', StringSplitOptions.RemoveEmptyEntries);
        if (segments is ["version"])
            return (200, Json("""{ "gitVersion": "v1.34.3" }"""));
        var path = segments[(segments[0] == "api" ? 2 : 3)..];
        return (request.HttpMethod, path is ["namespaces", _, _, ..] ? path[2..] : path) switch
        {
            (_, []) => (200, new JsonObject { ["resources"] = new JsonArray([.. s_kinds.Select(Discovery)]) }),
            (_, ["pods", _, _] or ["selfsubjectaccessreviews"]) => (403, Json("""{ "reason": "Forbidden" }""")),
            ("GET", ["endpoints", _]) => (200, Json("""{ "subsets": [{}] }""")),
            ("GET", [var plural]) => (200, List(plural, request.QueryString["labelSelector"] ?? "")),
            ("GET", [var plural, var name]) when Find(plural, name) is { } found => (200, found),
            ("DELETE", [var plural, var name]) when _objects.TryRemove($"{plural}/{name}", out _) => (200, new JsonObject()),
            ("PATCH", ["jobs", var name]) when (int?)Json(body)["spec"]!["activeDeadlineSeconds"] == 1 => (200, Expire(name)),
            ("POST" or "PUT" or "PATCH", [var plural, ..]) => (200, request.QueryString["dryRun"] is null ? Store(plural, Json(body)) : Json(body)),
            _ => (404, Json("""{ "reason": "NotFound" }""")),
        };
    }

    // Only the component counts, because the tests have one deployment.
    private JsonObject List(string plural, string selector)
    {
        const string Component = "app.kubernetes.io/component";
        bool IsSelected(JsonNode item) => !selector.Contains(Component, StringComparison.Ordinal)
            || selector[selector.IndexOf(Component, StringComparison.Ordinal)..].Split(',', '=', '(', ')').Contains((string?)item["metadata"]!["labels"]?[Component] ?? "none", StringComparer.Ordinal);

        var items = _objects.Where(entry => entry.Key.StartsWith($"{plural}/", StringComparison.Ordinal)).Select(entry => entry.Value.DeepClone());
        return new() { ["items"] = new JsonArray([.. items.Where(IsSelected)]) };
    }

    private JsonNode Store(string plural, JsonNode manifest)
    {
        var name = (string)manifest["metadata"]!["name"]!;
        if (manifest["spec"]?["replicas"] is { } count)
            manifest["status"] = Json($$"""{ "replicas": {{count}}, "readyReplicas": {{count}}, "currentReplicas": {{count}}, "updatedReplicas": {{count}}, "availableReplicas": {{count}} }""");
        else if (plural == "jobs" && PullFailure is not null && name.Contains("verification", StringComparison.Ordinal))
            _objects[$"pods/{name}"] = WaitingPod(name, manifest["spec"]!["template"]!);
        else if (plural == "jobs")
            manifest["status"] = Condition("Complete");
        return _objects[$"{plural}/{name}"] = manifest;
    }

    private JsonNode WaitingPod(string job, JsonNode template) => Json($$"""
        { "metadata": { "name": "{{job}}", "labels": {{template["metadata"]!["labels"]}}, "ownerReferences": [{ "kind": "Job", "name": "{{job}}" }] },
          "status": { "containerStatuses": [{ "image": "{{template["spec"]!["containers"]![0]!["image"]}}", "state": { "waiting": { "reason": "{{PullFailure}}" } } }] } }
        """);

    private JsonNode Expire(string name)
    {
        _objects.TryRemove($"pods/{name}", out _);
        var job = Find("jobs", name)!;
        job["status"] = Condition("Failed");
        return job;
    }
}
