namespace RedisInfra.Topology;

/// <summary>How urgently an alert needs attention.</summary>
internal enum AlertSeverity
{
    /// <summary>For information only.</summary>
    Info,

    /// <summary>Needs attention during working hours.</summary>
    Warning,

    /// <summary>Needs attention now, because an outage or a risk of data loss exists or is imminent.</summary>
    Critical,
}
