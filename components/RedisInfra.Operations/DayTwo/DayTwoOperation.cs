namespace RedisInfra.Operations;

/// <summary>The day-two operations that need more access to a deployment than some platforms give.</summary>
internal enum DayTwoOperation
{
    Status,
    Drift,
    Backup,
    Restore,
    Import,
    Restart,
    Repair,
    Logs,
    Connect,
}
