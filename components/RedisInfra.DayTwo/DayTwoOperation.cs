namespace RedisInfra.DayTwo;

/// <summary>The operations on a running deployment that some platforms do not support, because they give too little access.</summary>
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
    Failover,
}
