namespace RedisInfra.Operations;

/// <summary>What a change does to a node. The names appear in the JSON of a preview.</summary>
internal enum NodeAction
{
    /// <summary>The node is added.</summary>
    Starts,

    /// <summary>The node applies the change while it runs.</summary>
    Adapts,

    /// <summary>The node does not answer, and is started if it is down.</summary>
    Returns,

    /// <summary>The node's process or container is replaced, and keeps its data.</summary>
    Restarts,

    /// <summary>The node is removed.</summary>
    Leaves,
}
