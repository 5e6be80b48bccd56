namespace RedisInfra.Verification;

/// <summary>An interval in which a node accepted writes.</summary>
public sealed record TimelineReign(string Node, double FromMs, double ToMs);
