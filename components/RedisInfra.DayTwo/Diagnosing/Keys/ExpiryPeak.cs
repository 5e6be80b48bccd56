namespace RedisInfra.DayTwo;

/// <summary>The most keys that will expire within <see cref="Seconds"/> of each other.</summary>
/// <param name="InSeconds">The time until the first of them expire.</param>
/// <param name="Example">The name of one of them.</param>
internal sealed record ExpiryPeak(long Keys, long InSeconds, string Example)
{
    internal const int Seconds = 10;
}
