using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Components.Tests;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>
/// An admission webhook for one namespace. Like a service mesh, it puts a container that never ends in front of those of each deployed pod, unless an
/// annotation opts the pod out.
/// </summary>
internal sealed class SidecarInjector : IAsyncDisposable
{
    public const string Container = "mesh";
    public const string Annotation = "mesh.example.com/inject";

    private static readonly string s_sidecar = $$"""
        {
          "name": "{{Container}}", "image": "{{TestImage.Name}}", "imagePullPolicy": "Never",
          "command": ["sh", "-c", "trap exit TERM; sleep infinity & wait"],
          "resources": { "limits": { "cpu": "100m", "memory": "32Mi" } },
          "securityContext": { "allowPrivilegeEscalation": false, "capabilities": { "drop": ["ALL"] } }
        }
        """;

    private readonly TestNamespace _namespace;
    private readonly TcpListener _listener;
    private readonly X509Certificate2 _certificate;

    private SidecarInjector(TestNamespace ns, IPAddress address, X509Certificate2 certificate)
    {
        (_namespace, _listener, _certificate) = (ns, new(address, 0), certificate);
        _listener.Start();
        _ = ServeAsync();
    }

    public static async Task<SidecarInjector> StartAsync(TestNamespace ns, TestAuthority authority)
    {
        var address = await AddressOnClusterLinkAsync(ns);
        var files = authority.Issue("injector", days: 1, address.ToString());
        var injector = new SidecarInjector(ns, address, X509Certificate2.CreateFromPemFile(files.Certificate, files.Key));
        await ns.ApplyAsync($$"""
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingWebhookConfiguration
            metadata: { name: {{ns.Name}} }
            webhooks:
              - name: mesh.example.com
                admissionReviewVersions: [v1]
                sideEffects: None
                timeoutSeconds: 30
                namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: {{ns.Name}} } }
                objectSelector: { matchLabels: { app.kubernetes.io/managed-by: redisinfra } }
                rules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
                clientConfig:
                  url: https://{{injector._listener.LocalEndpoint}}
                  caBundle: {{Convert.ToBase64String(await File.ReadAllBytesAsync(files.Authority))}}
            """);
        return injector;
    }

    public async ValueTask DisposeAsync()
    {
        await _namespace.TryKubectlAsync("delete", "mutatingwebhookconfiguration", _namespace.Name);
        _listener.Dispose();
        _certificate.Dispose();
    }

    /// <summary>Returns the address at which the API server reaches this machine.</summary>
    private static async Task<IPAddress> AddressOnClusterLinkAsync(TestNamespace ns)
    {
        var server = new Uri(await ns.KubectlAsync("config", "view", "--minify", "--output", "jsonpath={.clusters[0].cluster.server}"));
        var address = IPAddress.Parse(server.DnsSafeHost);
        using var client = new TcpClient(address.AddressFamily);
        await client.ConnectAsync(address, server.Port);
        return ((IPEndPoint)client.Client.LocalEndPoint!).Address;
    }

    private static string Review(JsonNode request)
    {
        var pod = request["object"]!;
        var response = new JsonObject { ["uid"] = (string?)request["uid"], ["allowed"] = true };
        if ((string?)pod["metadata"]!["annotations"]?[Annotation] != "false")
        {
            // As with Istio, an annotation keeps the pod's own container the default for kubectl.
            var annotations = pod["metadata"]!["annotations"]?.DeepClone() ?? new JsonObject();
            annotations["kubectl.kubernetes.io/default-container"] = (string?)pod["spec"]!["containers"]![0]!["name"];
            var patch = $$"""
                [{ "op": "add", "path": "/spec/containers/0", "value": {{s_sidecar}} },
                 { "op": "add", "path": "/metadata/annotations", "value": {{annotations.ToJsonString()}} }]
                """;
            response["patchType"] = "JSONPatch";
            response["patch"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(patch));
        }

        return new JsonObject { ["apiVersion"] = "admission.k8s.io/v1", ["kind"] = "AdmissionReview", ["response"] = response }.ToJsonString();
    }

    private async Task ServeAsync()
    {
        while (true)
        {
            // A request that fails needs no handling, because the pod's controller tries again.
            _ = AnswerAsync(await _listener.AcceptSocketAsync());
        }
    }

    private async Task AnswerAsync(Socket socket)
    {
        await using var connection = new NetworkStream(socket, ownsSocket: true);
        await using var stream = new SslStream(connection);
        await stream.AuthenticateAsServerAsync(_certificate);
        using var reader = new StreamReader(stream, Encoding.UTF8, leaveOpen: true);
        // The API server sends the review as one line of JSON after the headers.
        while (await reader.ReadLineAsync() is { } line)
        {
            if (!line.StartsWith('{'))
                continue;
            var body = Review(JsonNode.Parse(line)!["request"]!);
            await stream.WriteAsync(Encoding.UTF8.GetBytes(
                $"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: {body.Length}\r\nConnection: close\r\n\r\n{body}"));
            return;
        }
    }
}
