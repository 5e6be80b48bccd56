namespace RedisInfra.DayTwo;

/// <summary>The cause of an event, with the message from which it is known.</summary>
internal sealed record Explanation(EventCause Cause, string Evidence)
{
    /// <summary>Returns null if there is no such entry.</summary>
    public static Explanation? From(EventCause cause, LogEntry? entry) => entry is null ? null : new(cause, entry.Message);
}
