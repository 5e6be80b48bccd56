namespace RedisInfra.Operations;

/// <summary>What an engine does to the resource that runs a node.</summary>
internal enum NodeOperationKind
{
    /// <summary>Nothing, unless the node is down.</summary>
    Repair,
    Create,
    Update,
    Replace,
    Delete,
}
