namespace RedisInfra.Verification;

/// <summary>A cancellation whose message says which state the operation left, and which command finishes it.</summary>
internal sealed class InterruptedException(string state, OperationCanceledException cause)
    : OperationCanceledException($"interrupted: {state} [interrupted]", cause, cause.CancellationToken);
