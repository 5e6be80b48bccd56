using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <param name="Prefix">A pattern such as <c>session:*</c>, as <see cref="PrintableText"/> shows it.</param>
internal sealed record PrefixUsage(string Prefix, long Keys, long Bytes, long KeysWithoutTtl, long BytesWithoutTtl)
{
    /// <summary>Null if none of the keys has a TTL of years.</summary>
    public LongTtl? LongTtl { get; init; }
}
