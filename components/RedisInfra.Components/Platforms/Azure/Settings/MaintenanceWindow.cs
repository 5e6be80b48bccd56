namespace RedisInfra.Components;

/// <summary>A weekly window, in UTC, in which Azure may install updates.</summary>
public sealed record MaintenanceWindow
{
    /// <summary>The day of the week.</summary>
    public DayOfWeek Day { get; init; }

    /// <summary>The hour at which the window starts, 0 to 23, UTC.</summary>
    public int StartHour { get; init; }

    /// <summary>The window's length in hours. Azure Cache for Redis accepts only 5, and AKS accepts 4 to 24.</summary>
    public int Hours { get; init; } = 5;
}
