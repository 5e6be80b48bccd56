namespace RedisInfra.Topology;

/// <summary>How a failed primary is replaced.</summary>
public enum FailoverMode
{
    /// <summary>No failover, because there is no replica.</summary>
    None,

    /// <summary>An operator promotes a replica. There is no automatic failover.</summary>
    Manual,

    /// <summary>A quorum of sentinels promotes a replica.</summary>
    Sentinel,

    /// <summary>A majority of the cluster's primaries promotes a replica.</summary>
    Cluster,

    /// <summary>The managed service performs the failover.</summary>
    Service,
}
