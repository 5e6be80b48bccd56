namespace RedisInfra.Verification;

/// <summary>What a drill found when it read its writes back and counted the keys.</summary>
/// <param name="DurableLost">The application's lost writes that should have been durable.</param>
/// <param name="Problem">Describes a loss of other keys, or why the count failed.</param>
/// <param name="FailedAt">The timestamp at which the count failed; null if it is complete.</param>
internal sealed record LossCount(DrillResult Result, long? DurableLost, string? Problem, long? FailedAt = null);
