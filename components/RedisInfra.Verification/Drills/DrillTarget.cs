using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>What a drill disturbs.</summary>
/// <param name="Shards">The shards that lose their primary. The gaps cover all of them, and the raw connections and the timeline cover the first.</param>
internal sealed record DrillTarget(ImmutableArray<Shard> Shards)
{
    /// <summary>Null unless the drill disturbs a whole zone.</summary>
    public string? Zone { get; init; }

    public ImmutableArray<RunningNode> NodesInZone { get; init; } = [];
}
