namespace RedisInfra.Chaos.Paired;

/// <summary>A fault, the end of a fault, or a wait.</summary>
internal sealed record HistoryEvent(string Description, Func<Stage, Task> RunAsync, bool IsWait);
