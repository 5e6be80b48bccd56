namespace RedisInfra.Operations;

/// <summary>One line of a node's log.</summary>
/// <param name="At">When the line was written. A line without a time has that of the line before it.</param>
/// <param name="Text">The line as the node wrote it.</param>
internal sealed record LogLine(DateTimeOffset At, string Text)
{
    /// <summary>Set if the line is not the node's, but reports how its container exited.</summary>
    public ContainerExit? Exit { get; init; }
}
