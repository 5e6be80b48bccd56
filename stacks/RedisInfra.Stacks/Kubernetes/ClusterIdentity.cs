using System.Collections.Immutable;
using k8s;
using k8s.Models;

namespace RedisInfra.Stacks;

/// <summary>The UIDs by which a cluster can be recognized, whatever its address and CA are.</summary>
/// <param name="Uids">By namespace. The value is empty for a namespace that is known not to exist.</param>
internal sealed record ClusterIdentity(ImmutableSortedDictionary<string, string> Uids)
{
    private const string SystemNamespace = "kube-system";

    // An account that is limited to one namespace can read this ConfigMap there.
    private const string RootCa = BackupOwnerInputs.RootCa;

    public static ClusterIdentity Unknown { get; } = new(ImmutableSortedDictionary<string, string>.Empty);

    /// <summary>Null if nothing could be read.</summary>
    public string? Identifier => Uids.GetValueOrDefault(SystemNamespace) ?? Uids.Values.FirstOrDefault(uid => uid.Length > 0);

    /// <summary>Reads what the account may read. The deployments' guards report a cluster that cannot be reached.</summary>
    public static async Task<ClusterIdentity> ReadAsync(KubernetesCluster cluster, IEnumerable<string> namespaces)
    {
        var read = await Task.WhenAll(namespaces.Append(SystemNamespace).Distinct(StringComparer.Ordinal)
            .Select(async ns => (Namespace: ns, Uid: await ReadUidAsync(cluster, ns))));
        var known = read.Where(each => each.Uid is not null && each is not (SystemNamespace, ""));
        return new(known.ToImmutableSortedDictionary(each => each.Namespace, each => each.Uid!, StringComparer.Ordinal));
    }

    /// <summary>Returns false if the two have nothing to compare.</summary>
    public bool IsOtherThan(ClusterIdentity before)
    {
        var comparable = before.Uids.Where(old => old.Value.Length > 0 && Uids.ContainsKey(old.Key)).ToList();

        // A namespace may have been created again in the same cluster.
        if (comparable.Exists(old => old.Key == SystemNamespace))
            return Uids[SystemNamespace] != before.Uids[SystemNamespace];
        return comparable.Count > 0 && comparable.TrueForAll(old => Uids[old.Key] != old.Value);
    }

    /// <summary>Adds what an account with other rights has read of the same cluster.</summary>
    public ClusterIdentity Including(ClusterIdentity before) => IsOtherThan(before) ? this : new(before.Uids.SetItems(Uids));

    /// <summary>Returns null if the cluster does not say.</summary>
    private static async Task<string?> ReadUidAsync(KubernetesCluster cluster, string ns)
    {
        try
        {
            IMetadata<V1ObjectMeta>? found = ns == SystemNamespace
                ? await cluster.FindAsync(new("get", "namespaces", null), (api, stop) => api.CoreV1.ReadNamespaceAsync(ns, cancellationToken: stop))
                : await new ObjectReader(cluster, ns, selector: "").FindConfigMapAsync(RootCa);
            return found?.Metadata.Uid ?? "";
        }
        catch (CommandException)
        {
            return null;
        }
    }
}
