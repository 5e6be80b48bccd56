namespace RedisInfra.Topology;

/// <summary>How long a client may have to wait for a new primary. Drills use these times as their default write gap.</summary>
internal static class FailoverTimes
{
    // Without sentinels, a client must discover the new primary itself. It checks once a second, driven by a one-second timer.
    public static TimeSpan OfSwitchover(ExpectedShape shape) => TimeSpan.FromSeconds(shape.Failover switch
    {
        FailoverMode.Cluster => 2,
        FailoverMode.Sentinel => 3,
        _ => 5,
    });

    /// <summary>The usual time until a replica is elected. It is an estimate, and not a budget.</summary>
    public static TimeSpan OfElection(ExpectedShape shape) => DetectionTime(shape) + TimeSpan.FromSeconds(1);

    public static TimeSpan AfterCrash(ExpectedShape shape) => DetectionTime(shape) + TimeSpan.FromSeconds(3);

    // Without the fast failover, every crash needs an election, and an election without a winner is repeated.
    public static TimeSpan AfterCrashWithElection(ExpectedShape shape) => AfterCrash(shape) + TimeSpan.FromSeconds(5);

    // A primary that restarts during an election waits for its result, and sentinels abandon a split vote only after 10 s.
    public static TimeSpan AfterCrashWithRestart(ExpectedShape shape) => AfterCrash(shape) + TimeSpan.FromSeconds(10);

    // A starting node waits for its peers before it takes a role, and a DNS cache may hide a peer for 30 s.
    public static TimeSpan AfterColdStart(ExpectedShape shape) => AfterCrashWithElection(shape) + TimeSpan.FromSeconds(30);

    // A client needs several seconds to give up on a silent connection. Sentinels also wait four hello periods of two seconds before they demote
    // a returning primary, and clients may use it during that time.
    public static TimeSpan AfterSilentFailure(ExpectedShape shape) => AfterCrash(shape) + TimeSpan.FromSeconds(10);

    // A cluster node pings a silent peer after half the node timeout, and marks it as failing after a full timeout without a reply.
    private static TimeSpan DetectionTime(ExpectedShape shape) =>
        shape.Failover == FailoverMode.Cluster ? 1.5 * shape.Detection : shape.Detection;
}
