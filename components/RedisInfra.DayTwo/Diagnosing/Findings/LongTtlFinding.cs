using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Describes keys that have a TTL of years, and so take their memory like keys without one.</summary>
internal static class LongTtlFinding
{
    public const string Code = "ttl-of-years";

    /// <summary>A TTL that began as the Unix time differs from today's by twice the key's age.</summary>
    private const double TimestampTolerance = 0.2;

    /// <param name="room">How full the node is.</param>
    /// <param name="next">The command that lists such keys.</param>
    public static Finding Of(FindingContext context, Severity severity, PrefixUsage prefix, string room, string next)
    {
        var ttl = prefix.LongTtl!;
        var share = Percent((double)ttl.Bytes / context.Evidence.Keys!.Bytes);
        var years = Number((double)ttl.Seconds / LongTtl.SecondsPerYear);
        var cause = IsTimestamp(ttl.Seconds, context.Now)
            ? "Such a TTL is the Unix time, so the application passes a timestamp where Redis expects a duration. Pass the duration, or use EXAT or EXPIREAT"
            : "Check whether the application passes milliseconds where Redis expects seconds";
        return new(severity, Code, $"the keys {prefix.Prefix} have a TTL of up to {years} years, and take {share} of the data")
        {
            Evidence = [$"about {Number(ttl.Keys)} of these keys expire in more than {LongTtl.MinYears} years, and take {Bytes(ttl.Bytes)}", room],
            Advice = $"{cause}. Existing keys keep their TTL until EXPIRE shortens it",
            Next = next,
        };
    }

    private static bool IsTimestamp(long seconds, DateTimeOffset now) =>
        new[] { now.ToUnixTimeSeconds(), now.ToUnixTimeMilliseconds() }.Any(timestamp => Math.Abs(seconds - timestamp) <= TimestampTolerance * timestamp);
}
