using Polly;

namespace RedisInfra.Verification;

/// <summary>Repeats a request at once, because the next attempt gets a new connection. <see cref="Polling"/> waits for a state.</summary>
internal static class Retry
{
    /// <param name="repeats">Whether a failure is worth another attempt.</param>
    public static async Task<T> RunAsync<T>(int attempts, Func<Exception, bool> repeats, Func<Task<T>> request) => await new ResiliencePipelineBuilder()
        .AddRetry(new() { MaxRetryAttempts = attempts - 1, Delay = TimeSpan.Zero, ShouldHandle = new PredicateBuilder().Handle(repeats) })
        .Build()
        .ExecuteAsync(async _ => await request(), CancellationToken.None);
}
