namespace RedisInfra.Verification;

/// <summary>The application's writes that ended in one interval.</summary>
/// <param name="AtMs">The start of the interval.</param>
/// <param name="SlowestMs">The latency of the slowest acknowledged write; null if none was acknowledged.</param>
public sealed record TimelineBin(double AtMs, int Acknowledged, int Failed, double? SlowestMs);
