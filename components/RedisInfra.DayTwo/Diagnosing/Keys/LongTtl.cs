namespace RedisInfra.DayTwo;

/// <summary>Keys whose TTL is so long that they never expire in practice.</summary>
/// <param name="Seconds">The longest of their TTLs.</param>
internal sealed record LongTtl(long Keys, long Bytes, long Seconds)
{
    public const long SecondsPerYear = 365 * 86_400 + 21_600;

    /// <summary>One year is a common choice. A day in milliseconds, taken as seconds, is nearly three.</summary>
    public const int MinYears = 2;

    public static bool IsLong(long? milliseconds) => milliseconds / 1000 > MinYears * SecondsPerYear;
}
