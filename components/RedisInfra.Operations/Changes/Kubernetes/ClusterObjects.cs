using System.Text.Json;
using System.Text.Json.Nodes;
using k8s;
using k8s.Models;

namespace RedisInfra.Operations;

/// <summary>The API requests that the Kubernetes guards and the volume expansion send. Every method throws <see cref="CommandException"/> if a request fails.</summary>
/// <remarks>StatefulSets stay JSON, because a typed copy would drop the fields that the client library does not know.</remarks>
internal sealed class ClusterObjects(KubernetesAccess access)
{
    private const string Apps = "apps";
    private const string Version = "v1";
    private const string StatefulSets = "statefulsets";
    private const string Claims = "persistentvolumeclaims";
    private const string DryRun = "All";

    private KubernetesCluster Cluster => access.Cluster;

    private string Namespace => access.Namespace;

    private string Selector => $"{access.Selector},{KubernetesLabels.ManagedSelector}";

    public static string NameOf(JsonNode manifest) => (string)manifest["metadata"]!["name"]!;

    public static bool IsBeingDeleted(JsonNode manifest) => manifest["metadata"]!["deletionTimestamp"] is not null;

    public static V1Patch MergePatch(object changes) => new(JsonSerializer.Serialize(changes), V1Patch.PatchType.MergePatch);

    /// <summary>Returns the label selector for one component of the deployment.</summary>
    public string SelectorOf(string component) => $"{Selector},{KubernetesLabels.Component}={component}";

    public async Task<IReadOnlyList<JsonNode>> ListStatefulSetsAsync()
    {
        var list = await Cluster.CallAsync(
            OnStatefulSets("list"),
            (api, stop) => api.CustomObjects.ListNamespacedCustomObjectAsync(
                Apps, Version, Namespace, StatefulSets, labelSelector: Selector, cancellationToken: stop));
        return [.. (JsonSerializer.SerializeToNode(list)!["items"] as JsonArray ?? []).OfType<JsonNode>()];
    }

    public async Task<JsonNode?> FindStatefulSetAsync(string name)
    {
        var found = await Cluster.FindAsync(
            OnStatefulSets("get"),
            (api, stop) => api.CustomObjects.GetNamespacedCustomObjectAsync(Apps, Version, Namespace, StatefulSets, name, stop));
        return JsonSerializer.SerializeToNode(found);
    }

    public Task CreateStatefulSetAsync(JsonNode manifest, bool isDryRun) => Cluster.CallAsync(
        OnStatefulSets("create"),
        (api, stop) => api.CustomObjects.CreateNamespacedCustomObjectAsync(
            JsonSerializer.SerializeToElement(manifest), Apps, Version, Namespace, StatefulSets, isDryRun ? DryRun : null, FieldManagers.Own,
            cancellationToken: stop));

    public Task PatchStatefulSetAsync(string name, object changes) => Cluster.CallAsync(
        OnStatefulSets("patch"),
        (api, stop) => api.CustomObjects.PatchNamespacedCustomObjectAsync(
            MergePatch(changes), Apps, Version, Namespace, StatefulSets, name, cancellationToken: stop));

    /// <summary>Deletes the StatefulSet with this UID, and leaves its pods running.</summary>
    public Task OrphanStatefulSetAsync(string name, string uid)
    {
        var options = new V1DeleteOptions { PropagationPolicy = "Orphan", Preconditions = new() { Uid = uid } };
        return Cluster.CallAsync(
            OnStatefulSets("delete"),
            (api, stop) => api.CustomObjects.DeleteNamespacedCustomObjectAsync(
                Apps, Version, Namespace, StatefulSets, name, options, cancellationToken: stop));
    }

    /// <summary>Lists the Jobs that were applied from rendered manifests, newest first.</summary>
    public async Task<IReadOnlyList<RenderedJob>> ListRenderedJobsAsync()
    {
        var list = await Cluster.CallAsync(
            new("list", "jobs", Namespace) { Group = "batch" },
            (api, stop) => api.BatchV1.ListNamespacedJobAsync(Namespace, labelSelector: Selector, cancellationToken: stop));
        return
        [
            .. list.Items.OrderByDescending(job => job.CreationTimestamp())
                .Select(job => new RenderedJob(job.Name(), job.GetAnnotation(RenderedJob.ChecksumAnnotation)))
                .Where(job => job.Checksum is not null),
        ];
    }

    /// <summary>Ends a Job by letting its deadline expire. The Job is not deleted, because it may be in Pulumi's state.</summary>
    public Task FailJobAsync(string name) => Cluster.FindAsync(
        new("patch", "jobs", Namespace) { Group = "batch" },
        (api, stop) => api.BatchV1.PatchNamespacedJobAsync(
            MergePatch(new { spec = new { activeDeadlineSeconds = 1 } }), name, Namespace, cancellationToken: stop));

    /// <summary>Lists all claims in the namespace, because one that was made by hand has none of the deployment's labels.</summary>
    public async Task<IReadOnlyList<ClaimFacts>> ListClaimsAsync()
    {
        var list = await Cluster.CallAsync(
            new("list", Claims, Namespace),
            (api, stop) => api.CoreV1.ListNamespacedPersistentVolumeClaimAsync(Namespace, cancellationToken: stop));
        return [.. list.Items.Select(claim => ClaimFacts.Of(JsonNode.Parse(KubernetesJson.Serialize(claim))!))];
    }

    public Task ExpandClaimAsync(VolumeGrowth claim, bool isDryRun) => Cluster.CallAsync(
        new("patch", Claims, Namespace),
        (api, stop) => api.CoreV1.PatchNamespacedPersistentVolumeClaimAsync(
            MergePatch(new { spec = new { resources = new { requests = new { storage = claim.Size.ToString() } } } }),
            claim.Name, Namespace, isDryRun ? DryRun : null, FieldManagers.Own, cancellationToken: stop));

    /// <summary>Returns an empty class if there is none of that name, as is common for volumes that an administrator provisioned.</summary>
    public async Task<V1StorageClass> GetStorageClassAsync(string name)
    {
        var found = await Cluster.FindAsync(
            new("get", "storageclasses", null) { Group = "storage.k8s.io" },
            (api, stop) => api.StorageV1.ReadStorageClassAsync(name, cancellationToken: stop));
        return found ?? new();
    }

    /// <summary>Returns the API server's version, or null if the request fails.</summary>
    public async Task<string?> FindVersionAsync()
    {
        try
        {
            var version = await Cluster.CallAsync(new("get", "/version", null), (api, stop) => api.Version.GetCodeAsync(stop));
            return version.GitVersion;
        }
        catch (CommandException)
        {
            return null;
        }
    }

    /// <summary>Returns the kinds that the cluster serves in an API group and version, such as <c>cert-manager.io/v1</c>.</summary>
    public async Task<IReadOnlyList<string>> ListKindsAsync(string apiVersion)
    {
        var parts = apiVersion.Split('/');
        var list = await Cluster.FindAsync(
            new("get", $"/apis/{apiVersion}", null),
            (api, stop) => api.CustomObjects.GetAPIResourcesAsync(parts[0], parts[1], stop));
        return [.. list?.Resources.Select(resource => resource.Kind) ?? []];
    }

    /// <summary>Deletes the form and verification Jobs with their pods.</summary>
    public Task DeleteJobsAsync() => Cluster.CallAsync(
        new("deletecollection", "jobs", Namespace) { Group = "batch" },
        (api, stop) => api.BatchV1.DeleteCollectionNamespacedJobAsync(
            Namespace,
            labelSelector: $"{Selector},{KubernetesLabels.Component} in (form,verification)",
            propagationPolicy: "Background",
            cancellationToken: stop));

    private ApiRight OnStatefulSets(string verb) => new(verb, StatefulSets, Namespace) { Group = Apps };
}
