namespace RedisInfra.DayTwo;

/// <summary>A kind of effect that has several possible causes. Another finding may name the cause.</summary>
internal enum Symptom
{
    None,
    Unavailable,
    Unlinked,
    FullMemory,
    FailedSave,
    RefusedConnections,
    Blocked,
    SlowDisk,
    HighLoad,
    Overhead,
    LargeKey,
    UnevenData,
}
