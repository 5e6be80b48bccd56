namespace RedisInfra.Verification;

/// <summary>The result of one workload. Measurements that do not apply are null.</summary>
public sealed record WorkloadResult
{
    public required string Name { get; init; }

    public required VerificationStatus Status { get; init; }

    public required string Detail { get; init; }

    /// <summary>Operations that the deployment answered.</summary>
    public long? Operations { get; init; }

    /// <summary>Operations that failed.</summary>
    public long? Failed { get; init; }

    /// <summary>Answered operations per second.</summary>
    public double? Throughput { get; init; }

    /// <summary>The 99th percentile latency of answered operations, in milliseconds.</summary>
    public double? LatencyMs { get; init; }

    /// <summary>The percentage of reads that were cache hits.</summary>
    public double? HitRate { get; init; }

    /// <summary>How many times faster a cache hit was than a miss.</summary>
    public double? Speedup { get; init; }

    /// <summary>Acknowledged writes, jobs or messages that were missing afterwards or never delivered.</summary>
    public long? Lost { get; init; }

    /// <summary>How often something happened more than allowed, such as a duplicate delivery or a second lock holder.</summary>
    public long? Excess { get; init; }

    /// <summary>Reads that returned a value that had already been invalidated.</summary>
    public long? Stale { get; init; }
}
