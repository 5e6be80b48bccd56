namespace RedisInfra.Components;

/// <summary>Reserved memory that is not available for data, in MB per shard. Default: Azure reserves 10% for each of the two purposes.</summary>
public sealed record CacheReserve
{
    /// <summary>MB per shard reserved for replication, failover and other overhead (<c>maxmemory-reserved</c>).</summary>
    public int? MaxMemory { get; init; }

    /// <summary>MB per shard reserved for fragmentation (<c>maxfragmentationmemory-reserved</c>).</summary>
    public int? Fragmentation { get; init; }
}
