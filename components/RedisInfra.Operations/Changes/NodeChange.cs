namespace RedisInfra.Operations;

/// <summary>A node that a change touches.</summary>
/// <param name="HoldsData">False for a sentinel.</param>
internal sealed record NodeChange(string Node, NodeAction Action, bool HoldsData);
