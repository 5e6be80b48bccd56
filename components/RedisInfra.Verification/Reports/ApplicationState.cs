namespace RedisInfra.Verification;

/// <summary>How an application came through a drill.</summary>
public enum ApplicationState
{
    /// <summary>It was still running, but did not use the new primary within the time that the drill waited.</summary>
    Stuck,

    /// <summary>It worked again.</summary>
    Back,

    /// <summary>It worked only on other shards, or kept its connection to a replica.</summary>
    Unaffected,

    /// <summary>It was idle, it ended, or the drill could not see it.</summary>
    Unknown,
}
