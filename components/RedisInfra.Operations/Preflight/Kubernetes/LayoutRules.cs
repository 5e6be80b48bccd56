using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Refuses changes of a deployment's StatefulSets that would lose data or leave it behind. The errors' paths are relative to the deployment.</summary>
internal static class LayoutRules
{
    /// <summary>The remedy for any change that cannot be made in place.</summary>
    public const string CopyData = "deploy under another name and copy the data with `redisinfra import`";

    public static IEnumerable<SettingError> Validate(ImmutableArray<StatefulSetFacts> existing, DeploymentSpec next)
    {
        var planned = StatefulSetFacts.Of(next);
        var data = existing.Where(set => set.Kind == NodeKind.Data).ToList();
        if (data.Count == 0)
            yield break;
        var first = data[0];
        var target = planned.First(set => set.Kind == NodeKind.Data);
        if (data.TrueForAll(set => set.Namespace != target.Namespace))
        {
            yield return new("platform.namespace", target.Namespace,
                $"StatefulSet {first.Name} holds the data in namespace {first.Namespace}, and volumes cannot move to another namespace. Set it back, or {CopyData}")
            { Code = "namespace-change" };
        }

        if (data.TrueForAll(set => set.Shard.HasValue != target.Shard.HasValue))
        {
            yield return new("topology.kind", next.Topology, $"StatefulSet {first.Name} holds the data, and the new topology would start empty. Set it back, or {CopyData}")
            { Code = "topology-starts-empty" };
        }

        if (target is { Shard: null, Replicas: 1 } && data.Find(set => set.Name == target.Name) is { Replicas: > 1 } replicated)
        {
            yield return new("topology.kind", next.Topology,
                $"StatefulSet {replicated.Name} has {replicated.Replicas} pods. Scaling it to one would stop all of them at once, and the remaining pod may lack the latest writes. "
                + $"Keep a replica, or {CopyData}")
            { Code = "scale-to-one" };
        }

        if (data.Find(set => set.ClusterDomain != target.ClusterDomain && !set.HasNeverStarted) is { } renamed)
        {
            yield return new("platform.clusterDomain", target.ClusterDomain,
                $"can't change, because the nodes of StatefulSet {renamed.Name} store each other's names in {renamed.ClusterDomain}. Set `platform.clusterDomain` back, or {CopyData}")
            { Code = "cluster-domain-change" };
        }
    }
}
