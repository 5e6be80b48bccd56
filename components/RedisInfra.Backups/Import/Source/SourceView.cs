using RedisInfra.Topology;

namespace RedisInfra.Backups;

/// <summary>One observation of a source's primaries.</summary>
/// <param name="Primaries">The primary of each shard, in the order of the shards' lowest slots.</param>
/// <param name="Doubt">Why clients may be writing to another node, or null. An import never ends while there is a doubt.</param>
internal sealed record SourceView(IReadOnlyList<NodeAddress> Primaries, string? Doubt = null)
{
    public bool SlotsMoved { get; init; }

    /// <summary>The replicas that have been silent for too long to wait for them.</summary>
    public IReadOnlyList<NodeAddress> LostReplicas { get; init; } = [];
}
