using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Data that an update gives up although the deployment stays. All losses of one update share a <see cref="Confirmation"/>.</summary>
/// <param name="Path">The setting that causes the loss.</param>
/// <param name="Change">The beginning of the token.</param>
/// <param name="Facts">What the consent is valid for. It must not change while the update is repeated.</param>
/// <param name="Consequence">What happens, as a clause.</param>
internal sealed record DataLoss(string Path, string Change, string Facts, string Consequence)
{
    /// <summary>Returns the losses that any platform can have.</summary>
    /// <param name="keys">Null if the nodes were not counted.</param>
    public static IEnumerable<DataLoss> Between(DeploymentSpec previous, PlannedDeployment next, KeyCensus? keys)
    {
        if (previous.Platform != next.Platform)
            yield break;
        if (previous.Persistent && next.Settings.Persistence.Mode == PersistenceMode.None)
            yield return new("persistence.mode", "persistence-off", "", "the data on disk is discarded, so the data is lost if all nodes that hold it stop");

        var (shape, shards) = (next.Plan.Shape, previous.Shape.Primaries);
        if (!next.Settings.Memory.EvictsAnyKey || shape.Failover != FailoverMode.Cluster || shape.Primaries >= shards)
            yield break;
        if (keys is null || keys.Shards.Count < shards || !new CapacityRules(next.Topology, next.Settings).ShardsFit(keys))
        {
            yield return new("topology.shards", "evict-keys", $"{shards} {shape.Primaries}",
                $"the data may not fit into {shape.Primaries} shards, which then evict keys");
        }
    }

    public SettingAdvice ToAdvice() => new(Path, $"{Consequence} [{Confirmation.Code}]", IsWarning: true);
}
