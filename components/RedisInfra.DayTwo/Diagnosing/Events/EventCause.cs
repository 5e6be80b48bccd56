namespace RedisInfra.DayTwo;

/// <summary>Why a node restarted or changed its role.</summary>
internal enum EventCause
{
    Unknown,
    Drill,

    /// <summary>An orderly stop or a switchover: an update, <c>restart</c> or a drained Kubernetes node.</summary>
    Rollout,

    /// <summary>The <c>failover</c> command.</summary>
    Operator,
    OomKill,

    /// <summary>The server ended without an orderly stop.</summary>
    Crash,

    /// <summary>The primary kept running, but did not answer in time.</summary>
    Unresponsive,

    /// <summary>The primary did not answer in time, because one command blocked it.</summary>
    SlowCommand,

    /// <summary>The primary answered with errors, because it could not write to its disk.</summary>
    DiskError,

    /// <summary>The primary has been unreachable since, as it is when its Kubernetes node is down.</summary>
    PrimaryLost,
}
