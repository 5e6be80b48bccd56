using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace RedisInfra.Operations;

/// <summary>Reads and writes the objects of a deployment's namespace as JSON, whatever their kind.</summary>
internal sealed class LiveObjects(KubernetesAccess access)
{
    public static string KindOf(JsonObject manifest) => (string)manifest["kind"]!;

    public static string NameOf(JsonObject manifest) => ClusterObjects.NameOf(manifest);

    public static string NamespaceOf(JsonObject manifest) => (string)manifest["metadata"]!["namespace"]!;

    /// <summary>Returns the object's kind and name, for messages.</summary>
    public static string Describe(JsonObject manifest) => $"{KindOf(manifest)} {NameOf(manifest)}";

    public static string? LabelOf(JsonObject manifest, string name) =>
        (string?)manifest["metadata"]?["labels"]?[KubernetesLabels.StandardPrefix + name];

    /// <summary>Returns the objects of the manifest's namespace. That of a connection Secret is an application's.</summary>
    public LiveObjects Beside(JsonObject manifest) =>
        ConnectionSecretLayout.IsDelivered(manifest) ? new(new(access.Cluster, NamespaceOf(manifest), access.Name)) : this;

    /// <summary>Returns the live object that has the manifest's kind and name, or null if there is none.</summary>
    public Task<JsonObject?> FindAsync(JsonObject manifest, CancellationToken stop) =>
        FindAsync((string)manifest["apiVersion"]!, KindOf(manifest), NameOf(manifest), stop);

    public async Task<JsonObject?> FindAsync(string apiVersion, string kind, string name, CancellationToken stop)
    {
        var (group, version, plural) = ResourceOf(apiVersion, kind);
        var found = await access.Cluster.FindAsync(
            new ApiRight("get", plural, access.Namespace) { Group = group },
            (api, token) => api.CustomObjects.GetNamespacedCustomObjectAsync(
                group, version, access.Namespace, plural, name, cancellationToken: token),
            stop);
        return found is JsonElement json ? JsonObject.Create(json) : null;
    }

    /// <summary>Merges the manifest into the live object.</summary>
    public async Task PatchAsync(JsonObject manifest, CancellationToken stop)
    {
        var (group, version, plural) = ResourceOf((string)manifest["apiVersion"]!, KindOf(manifest));
        var patch = new V1Patch(manifest.ToJsonString(), V1Patch.PatchType.MergePatch);
        await access.Cluster.CallAsync(
            RightToPatch(manifest),
            (api, token) => api.CustomObjects.PatchNamespacedCustomObjectAsync(
                patch, group, version, access.Namespace, plural, NameOf(manifest), fieldManager: FieldManagers.Own, cancellationToken: token),
            stop);
    }

    /// <summary>Replaces a live object's <c>managedFields</c>. Does nothing for null.</summary>
    public async Task SetManagersAsync(JsonObject live, JsonArray? managedFields)
    {
        if (managedFields is null)
            return;
        var metadata = new JsonObject { ["name"] = NameOf(live), ["managedFields"] = managedFields };
        await PatchAsync(new() { ["apiVersion"] = (string?)live["apiVersion"], ["kind"] = KindOf(live), ["metadata"] = metadata }, CancellationToken.None);
    }

    /// <summary>Returns the object that a server-side apply of the manifest would leave, even if other tools own its fields.</summary>
    public Task<JsonObject> DryRunAsync(JsonObject manifest, CancellationToken stop) => access.Cluster.CallAsync(
        RightToPatch(manifest), (api, token) => DryRunAsync(api, manifest, force: true, token), stop);

    /// <summary>Fails if the object could not be created. It creates nothing.</summary>
    public Task DryRunCreateAsync(JsonObject manifest)
    {
        var (group, version, plural) = ResourceOf((string)manifest["apiVersion"]!, KindOf(manifest));
        var body = JsonSerializer.SerializeToElement(manifest);
        return access.Cluster.CallAsync(
            new ApiRight("create", plural, access.Namespace) { Group = group },
            (api, token) => api.CustomObjects.CreateNamespacedCustomObjectAsync(
                body, group, version, access.Namespace, plural, dryRun: "All", cancellationToken: token));
    }

    /// <summary>Returns the API server's causes for each field of the manifest that a manager owns with another value.</summary>
    public Task<List<JsonNode>> ListConflictsAsync(JsonObject manifest) => access.Cluster.CallAsync(RightToPatch(manifest), async (api, token) =>
    {
        try
        {
            await DryRunAsync(api, manifest, force: false, token);
            return [];
        }
        catch (HttpOperationException e) when (e.Response.StatusCode is HttpStatusCode.Conflict)
        {
            return (JsonNode.Parse(e.Response.Content)?["details"]?["causes"] as JsonArray ?? []).OfType<JsonNode>().ToList();
        }
        catch (HttpOperationException e) when (e.Response.StatusCode is HttpStatusCode.UnprocessableEntity)
        {
            return []; // conflicts are found before validation, which this dry run fails if the update removes a field
        }
    });

    /// <summary>Reads the Secrets that hold the deployment's generated passwords and its certificate.</summary>
    public async Task<DeployedSecrets> ReadSecretsAsync(CancellationToken stop)
    {
        var found = await Task.WhenAll(DeployedSecrets.NamesOf(access.Name).Select(name => FindAsync("v1", "Secret", name, stop)));
        return DeployedSecrets.Among(access.Name, found.OfType<JsonObject>()) with { IsLive = true };
    }

    /// <summary>Returns a manifest as Pulumi's provider applies it to an object that exists.</summary>
    private static JsonObject AsUpdate(JsonObject manifest)
    {
        var update = manifest.DeepClone().AsObject();
        (update["spec"] as JsonObject)?.Remove("volumeClaimTemplates");
        return update;
    }

    private ApiRight RightToPatch(JsonObject manifest)
    {
        var (group, _, plural) = ResourceOf((string)manifest["apiVersion"]!, KindOf(manifest));
        return new("patch", plural, access.Namespace) { Group = group };
    }

    private async Task<JsonObject> DryRunAsync(IKubernetes api, JsonObject manifest, bool force, CancellationToken stop)
    {
        var (group, version, plural) = ResourceOf((string)manifest["apiVersion"]!, KindOf(manifest));
        var patch = new V1Patch(AsUpdate(manifest).ToJsonString(), V1Patch.PatchType.ApplyPatch);
        var result = await api.CustomObjects.PatchNamespacedCustomObjectAsync(
            patch, group, version, access.Namespace, plural, NameOf(manifest), "All", FieldManagers.Own, force: force, cancellationToken: stop);
        return JsonObject.Create((JsonElement)result)!;
    }

    private static (string Group, string Version, string Plural) ResourceOf(string apiVersion, string kind)
    {
        var parts = apiVersion.Split('/');
        var singular = kind.ToLowerInvariant();
        var plural = singular.EndsWith('y') ? $"{singular[..^1]}ies" : $"{singular}s";
        return (parts.Length > 1 ? parts[0] : "", parts[^1], plural);
    }
}
