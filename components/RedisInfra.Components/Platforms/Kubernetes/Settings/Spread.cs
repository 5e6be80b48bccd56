namespace RedisInfra.Components;

/// <summary>How strictly the pods of a shard are kept on different Kubernetes nodes, or in different zones.</summary>
public enum Spread
{
    /// <summary>Best effort. If there are too few Kubernetes nodes or zones, pods share them.</summary>
    Preferred,

    /// <summary>Strict. A pod stays pending rather than break the spread.</summary>
    Required,
}
