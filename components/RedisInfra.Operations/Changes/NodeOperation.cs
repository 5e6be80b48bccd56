namespace RedisInfra.Operations;

/// <summary>A planned operation on the resource that runs a node.</summary>
internal sealed record NodeOperation(string Node, NodeOperationKind Kind);
