using System.Runtime.InteropServices;

namespace RedisInfra.DayTwo;

/// <summary>The totals of a group of keys.</summary>
/// <param name="Measured">The number of keys that were measured. All other members are extrapolated from them.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct KeyUsage(long Measured, double Keys, double Bytes, double KeysWithoutTtl, double BytesWithoutTtl)
{
    private double KeysWithLongTtl { get; init; }

    private double BytesWithLongTtl { get; init; }

    private long LongestTtlSeconds { get; init; }

    /// <param name="weight">The number of keys that the key stands for.</param>
    public static KeyUsage Of(MeasuredKey key, double weight)
    {
        var withoutTtl = key.HasTtl ? 0 : weight;
        var withLongTtl = LongTtl.IsLong(key.TtlMilliseconds) ? weight : 0;
        return new(Measured: 1, weight, weight * key.Bytes, withoutTtl, withoutTtl * key.Bytes)
        {
            KeysWithLongTtl = withLongTtl,
            BytesWithLongTtl = withLongTtl * key.Bytes,
            LongestTtlSeconds = key.TtlMilliseconds / 1000 ?? 0,
        };
    }

    public KeyUsage Plus(KeyUsage other) => new(
        Measured + other.Measured,
        Keys + other.Keys,
        Bytes + other.Bytes,
        KeysWithoutTtl + other.KeysWithoutTtl,
        BytesWithoutTtl + other.BytesWithoutTtl)
    {
        KeysWithLongTtl = KeysWithLongTtl + other.KeysWithLongTtl,
        BytesWithLongTtl = BytesWithLongTtl + other.BytesWithLongTtl,
        LongestTtlSeconds = Math.Max(LongestTtlSeconds, other.LongestTtlSeconds),
    };

    public PrefixUsage Named(string prefix) => new(prefix, Round(Keys), Round(Bytes), Round(KeysWithoutTtl), Round(BytesWithoutTtl))
    {
        LongTtl = KeysWithLongTtl > 0 ? new(Round(KeysWithLongTtl), Round(BytesWithLongTtl), LongestTtlSeconds) : null,
    };

    private static long Round(double estimate) => (long)Math.Round(estimate);
}
