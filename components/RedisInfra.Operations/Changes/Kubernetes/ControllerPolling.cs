using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Waits for a controller in the cluster.</summary>
internal static class ControllerPolling
{
    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(500);

    /// <summary>Reads until the result is as wanted or the time is up, and returns the last result.</summary>
    public static Task<T> UntilAsync<T>(Func<Task<T>> read, Func<T, bool> isDone, TimeSpan timeout) =>
        Polling.UntilAsync(read, isDone, timeout, s_interval, TimeProvider.System, CancellationToken.None);
}
