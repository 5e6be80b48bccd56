namespace RedisInfra.DayTwo;

/// <summary>How bad a finding is, worst first.</summary>
internal enum Severity
{
    /// <summary>Applications are affected now, or were in the last minutes.</summary>
    Critical,

    /// <summary>The deployment is slower than it should be, or will fail if this goes on.</summary>
    Warning,

    /// <summary>An incident that is over.</summary>
    Past,
}
