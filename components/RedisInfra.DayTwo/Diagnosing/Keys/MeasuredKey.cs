namespace RedisInfra.DayTwo;

/// <summary>One key, as a node or a backup describes it.</summary>
/// <param name="Type">The name that <c>TYPE</c> gives.</param>
internal sealed record MeasuredKey(byte[] Name, string Type, long Bytes, bool HasTtl)
{
    /// <summary>Null if the type has no elements, or they were not counted.</summary>
    public long? Elements { get; init; }

    /// <summary>The time until it expires. Null without a TTL. In a backup, only a <see cref="LongTtl"/> is given.</summary>
    public long? TtlMilliseconds { get; init; }
}
