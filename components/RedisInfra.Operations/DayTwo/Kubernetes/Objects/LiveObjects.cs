using System.Text.Json;
using System.Text.Json.Nodes;
using k8s;
using k8s.Models;

namespace RedisInfra.Operations;

/// <summary>Reads and writes the objects of a deployment's namespace as JSON, whatever their kind.</summary>
internal sealed class LiveObjects(KubernetesAccess access)
{
    private const string FieldManager = "redisinfra";

    public static string KindOf(JsonObject manifest) => (string)manifest["kind"]!;

    public static string NameOf(JsonObject manifest) => ClusterObjects.NameOf(manifest);

    public static string? LabelOf(JsonObject manifest, string name) =>
        (string?)manifest["metadata"]?["labels"]?[KubernetesLabels.StandardPrefix + name];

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
            new ApiRight("patch", plural, access.Namespace) { Group = group },
            (api, token) => api.CustomObjects.PatchNamespacedCustomObjectAsync(
                patch, group, version, access.Namespace, plural, NameOf(manifest), fieldManager: FieldManager, cancellationToken: token),
            stop);
    }

    /// <summary>Reads the Secrets that hold the deployment's generated passwords and its certificate.</summary>
    public async Task<DeployedSecrets> ReadSecretsAsync(CancellationToken stop)
    {
        var found = await Task.WhenAll(DeployedSecrets.NamesOf(access.Name).Select(name => FindAsync("v1", "Secret", name, stop)));
        return DeployedSecrets.Among(access.Name, found.OfType<JsonObject>()) with { IsLive = true };
    }

    private static (string Group, string Version, string Plural) ResourceOf(string apiVersion, string kind)
    {
        var parts = apiVersion.Split('/');
        var singular = kind.ToLowerInvariant();
        var plural = singular.EndsWith('y') ? $"{singular[..^1]}ies" : $"{singular}s";
        return (parts.Length > 1 ? parts[0] : "", parts[^1], plural);
    }
}
