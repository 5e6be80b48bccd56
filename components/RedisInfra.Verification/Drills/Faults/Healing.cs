namespace RedisInfra.Verification;

/// <summary>The result of repairing the nodes that an interrupted drill disturbed.</summary>
/// <param name="Succeeded">Whether all of the nodes are running.</param>
/// <param name="Detail">What was done to each node.</param>
internal sealed record Healing(bool Succeeded, string Detail);
