using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>
/// The targets of a workload. By default, a run without a drill allows no lost, excess or stale results. During a drill, these counts are reported
/// but do not fail the workload.
/// </summary>
public sealed record WorkloadSettings
{
    /// <summary>The deployments that the workload runs against. Default: all.</summary>
    /// <example>["cache"]</example>
    public ImmutableArray<string> Deployments { get; init; } = [];

    /// <summary>The minimum percentage of reads that are cache hits.</summary>
    /// <example>80</example>
    [Between(1, 100)]
    public int? HitRate { get; init; }

    /// <summary>How many times faster a cache hit must be than a miss. A miss takes 20 ms at the simulated backend.</summary>
    /// <example>20</example>
    [Between(1, 1000)]
    public int? Speedup { get; init; }

    /// <summary>The maximum 99th percentile latency of an operation.</summary>
    /// <example>5ms</example>
    [Between("1ms", "60s")]
    public TimeSpan? Latency { get; init; }

    /// <summary>
    /// The minimum number of operations per second. If it is set, the workload aims for 10% more. Otherwise it runs at a low rate, to leave room for
    /// other workloads.
    /// </summary>
    /// <remarks>
    /// <para>With this target, the workload simulates 64 users. Without it, it simulates eight, who pause 20 ms between actions.</para>
    /// </remarks>
    /// <example>10000</example>
    [Between(1, 10_000_000)]
    public int? Throughput { get; init; }

    /// <summary>The maximum number of acknowledged writes, jobs or messages that are lost.</summary>
    /// <example>0</example>
    [Between(0, 1_000_000)]
    public int? Lost { get; init; }

    /// <summary>The maximum number of excess events, such as a request above the rate limit, a second lock holder or a job that is done twice.</summary>
    /// <example>0</example>
    [Between(0, 1_000_000)]
    public int? Excess { get; init; }

    /// <summary>The maximum number of reads that return an invalidated result.</summary>
    /// <example>0</example>
    [Between(0, 1_000_000)]
    public int? Stale { get; init; }
}
