namespace RedisInfra.Components;

/// <summary>Memory that a cache keeps from its data, in MB for each shard. Default: the service's, 10 % each.</summary>
public sealed record CacheReserve
{
    /// <summary>What is kept for replication, failover and other than data (<c>maxmemory-reserved</c>).</summary>
    public int? MaxMemory { get; init; }

    /// <summary>What is kept for fragmentation (<c>maxfragmentationmemory-reserved</c>).</summary>
    public int? Fragmentation { get; init; }
}
