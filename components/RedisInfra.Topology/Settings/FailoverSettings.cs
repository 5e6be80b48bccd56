using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>How quickly a failed primary is detected and replaced.</summary>
public sealed record FailoverSettings
{
    /// <summary>How long a node may be unresponsive before a sentinel marks it as down. Default 5 s; 2 s to 60 s.</summary>
    [Between("2s", "60s", Because = "a newly promoted node may not respond for a second")]
    public TimeSpan DownAfter { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The timeout of one Sentinel failover attempt. A failed attempt is retried after twice this time. Default: three times <see cref="DownAfter"/>, at
    /// least 10 s.
    /// </summary>
    [Between("1s", "3m")]
    public TimeSpan? Timeout { get; init; }

    /// <summary>How long a node may be unresponsive before the cluster marks it as failed. Default 5 s; 500 ms to 60 s.</summary>
    [Between("500ms", "60s")]
    public TimeSpan NodeTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The timeout of a switchover (planned failover). When it expires, the node stops without a switchover. Default 10 s; 2 s to 5 min.</summary>
    [Between("2s", "5m")]
    public TimeSpan HandoverTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Whether a replica takes over at once when the primary's process has died, instead of after the detection time. Default true.</summary>
    /// <remarks><para>A primary that is only silent, as in a pause or a partition, is always replaced after the detection time.</para></remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool? Fast { get; init; }

    /// <summary><see cref="Timeout"/> if it is set, otherwise its default.</summary>
    public TimeSpan EffectiveTimeout =>
        Timeout ?? TimeSpan.FromTicks(Math.Max(TimeSpan.FromSeconds(10).Ticks, 3 * DownAfter.Ticks));
}
