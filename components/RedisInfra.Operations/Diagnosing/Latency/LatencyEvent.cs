namespace RedisInfra.Operations;

/// <summary>A stall that a node's latency monitor recorded, other than a slow command.</summary>
/// <param name="Kind">The server's name for it, such as <c>fork</c>.</param>
internal sealed record LatencyEvent(DateTimeOffset At, string Node, string Kind, long Milliseconds);
