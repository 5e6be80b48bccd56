using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Decides which key counts an update compares with.</summary>
internal static class KeyCounts
{
    public static KeyCensus? Newest(KeyCensus? recorded, KeyCensus? copy) => recorded is null || copy?.At > recorded.At ? copy : recorded;

    /// <summary>Returns the current counts. A shard that does not answer keeps its recorded count.</summary>
    public static KeyCensus? Merge(KeyCensus? recorded, KeyCensus? counted) =>
        counted is not null && recorded?.Planned == counted.Planned ? counted with { Shards = recorded.Shards.SetItems(counted.Shards) } : counted ?? recorded;

    /// <summary>Replaces the recorded counts with those taken before a change, unless that would hide a loss: a shard is or was empty or is left out, or an earlier change is unverified.</summary>
    public static KeyCensus? Renew(KeyCensus? recorded, KeyCensus? counted) =>
        counted is not null && counted.Shards.Count == counted.Planned && counted.Shards.Values.All(shard => shard.Keys > 0)
        && (recorded is null || !(recorded.Unproven || recorded.Planned > counted.Planned || counted.Nodes.Any(node => counted.StartedAloneSince(recorded, node))))
            ? counted with { Unproven = true }
            : recorded;
}
