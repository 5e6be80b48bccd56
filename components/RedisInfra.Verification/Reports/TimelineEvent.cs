namespace RedisInfra.Verification;

/// <summary>Something that happened in a drill.</summary>
/// <param name="Node">The node concerned; null if the event concerns the whole deployment.</param>
public sealed record TimelineEvent(double AtMs, TimelineEventKind Kind, string? Node);
