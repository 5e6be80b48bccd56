namespace RedisInfra.Operations;

/// <summary>How long something that happened counts.</summary>
internal static class Recency
{
    /// <summary>What was seen within this time may still be going on, in bursts.</summary>
    public static TimeSpan Ongoing { get; } = TimeSpan.FromMinutes(2);

    /// <summary>After this time, an incident is past.</summary>
    public static TimeSpan Recent { get; } = TimeSpan.FromMinutes(15);

    /// <summary>After this time, only a restart or a failover is still reported.</summary>
    public static TimeSpan Remembered { get; } = TimeSpan.FromHours(1);
}
