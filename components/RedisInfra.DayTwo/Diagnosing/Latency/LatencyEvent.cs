namespace RedisInfra.DayTwo;

/// <summary>A stall that a node's latency monitor or its monitor loop recorded.</summary>
/// <param name="At">When it ended.</param>
/// <param name="Kind">The server's name for it, such as <c>fork</c>, or else <see cref="Pause"/>.</param>
internal sealed record LatencyEvent(DateTimeOffset At, string Node, string Kind, long Milliseconds)
{
    /// <summary>The kind of a stall that only the monitor loop saw, because the server gave it no reply.</summary>
    internal const string Pause = "pause";

    internal bool IsOfCommand => Kind is "command" or "fast-command" or "command-unblocking";
}
