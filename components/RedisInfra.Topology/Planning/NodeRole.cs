namespace RedisInfra.Topology;

/// <summary>A node's role in a new deployment. Failovers change it.</summary>
public enum NodeRole
{
    Primary,
    Replica,
    Sentinel,
}
