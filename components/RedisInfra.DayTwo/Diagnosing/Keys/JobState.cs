namespace RedisInfra.DayTwo;

/// <summary>What the jobs in one key of a queue are waiting for.</summary>
internal enum JobState
{
    /// <summary>A worker should take them now.</summary>
    Waiting,

    /// <summary>They have yet to run, at a later time.</summary>
    Scheduled,

    /// <summary>Their work was not done, and only a person retries them.</summary>
    Failed,

    Finished,
}
