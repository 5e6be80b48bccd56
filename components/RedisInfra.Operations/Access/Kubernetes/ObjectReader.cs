using System.Text;
using k8s;
using k8s.Models;

namespace RedisInfra.Operations;

/// <summary>Reads the objects of one deployment from the Kubernetes API server.</summary>
/// <param name="selector">The label selector of the deployment's objects.</param>
internal sealed class ObjectReader(KubernetesCluster cluster, string ns, string selector)
{
    /// <summary>Returns a Secret's values by key, or null if it does not exist.</summary>
    public async Task<IReadOnlyDictionary<string, string>?> ReadSecretAsync(string name)
    {
        var secret = await cluster.FindAsync(
            new("get", "secrets", ns),
            (api, stop) => api.CoreV1.ReadNamespacedSecretAsync(name, ns, cancellationToken: stop));
        if (secret is null)
            return null;
        var entries = secret.Data?.AsEnumerable() ?? [];
        return entries.ToDictionary(entry => entry.Key, entry => Encoding.UTF8.GetString(entry.Value ?? []), StringComparer.Ordinal);
    }

    /// <summary>Returns a ConfigMap's values by key, or null if it does not exist.</summary>
    public async Task<IReadOnlyDictionary<string, string>?> ReadConfigMapAsync(string name)
    {
        var map = await FindConfigMapAsync(name);
        return map is null ? null : new Dictionary<string, string>(map.Data?.AsEnumerable() ?? [], StringComparer.Ordinal);
    }

    /// <summary>Lists the StatefulSets of the data nodes and the sentinels.</summary>
    public async Task<IList<V1StatefulSet>> ListStatefulSetsAsync(CancellationToken stop)
    {
        var list = await cluster.CallAsync(
            new("list", "statefulsets", ns) { Group = "apps" },
            (api, limited) => api.AppsV1.ListNamespacedStatefulSetAsync(ns, labelSelector: selector, cancellationToken: limited),
            stop);
        return list.Items;
    }

    /// <summary>Lists the endpoints of the EndpointSlices with these labels. A slice has the labels of its Service.</summary>
    public async Task<IEnumerable<V1Endpoint>> ListEndpointsAsync(string labels, CancellationToken stop)
    {
        var slices = await cluster.CallAsync(
            new("list", "endpointslices", ns) { Group = "discovery.k8s.io" },
            (api, limited) => api.DiscoveryV1.ListNamespacedEndpointSliceAsync(ns, labelSelector: labels, cancellationToken: limited),
            stop);
        return slices.Items.SelectMany(slice => slice.Endpoints ?? []);
    }

    public Task<V1ConfigMap?> FindConfigMapAsync(string name) =>
        cluster.FindAsync(
            new("get", "configmaps", ns),
            (api, stop) => api.CoreV1.ReadNamespacedConfigMapAsync(name, ns, cancellationToken: stop));

    public Task<V1Service?> FindServiceAsync(string name) => cluster.FindAsync(
        new("get", "services", ns),
        (api, stop) => api.CoreV1.ReadNamespacedServiceAsync(name, ns, cancellationToken: stop));

    /// <summary>Returns whether the deployment may have volumes, which outlive it. True if they cannot be listed.</summary>
    public async Task<bool> HasVolumesAsync()
    {
        try
        {
            var claims = await cluster.CallAsync(
                new("list", "persistentvolumeclaims", ns),
                (api, stop) => api.CoreV1.ListNamespacedPersistentVolumeClaimAsync(ns, labelSelector: selector, cancellationToken: stop));
            return claims.Items.Count > 0;
        }
        catch (CommandException e) when (e.Code == ClusterErrors.Forbidden)
        {
            return true;
        }
    }
}
