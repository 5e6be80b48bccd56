namespace RedisInfra.DayTwo;

/// <summary>One node's log.</summary>
/// <param name="ReadAsync">Reports the lines. Throws <see cref="CommandException"/> if they cannot be read.</param>
internal sealed record LogSource(string Node, Func<Action<LogLine>, CancellationToken, Task> ReadAsync);
