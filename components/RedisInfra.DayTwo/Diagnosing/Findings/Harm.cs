namespace RedisInfra.DayTwo;

/// <summary>What a finding means to applications, worst first.</summary>
internal enum Harm
{
    /// <summary>A node did not serve.</summary>
    Outage,

    /// <summary>Commands or logins failed, or data or messages were lost.</summary>
    Failures,

    /// <summary>Commands or jobs had to wait.</summary>
    Delay,

    /// <summary>Applications notice nothing yet, but will if this goes on.</summary>
    Risk,

    /// <summary>A standing condition that should be changed. It comes after every incident.</summary>
    Standing,

    /// <summary>A standing condition that may be intended. It is a note, and no finding.</summary>
    None,
}
