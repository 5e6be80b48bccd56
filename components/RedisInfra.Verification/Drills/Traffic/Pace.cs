using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Starts an operation every few milliseconds without waiting for earlier ones, as many independent users would. Waiting for each reply would
/// record a single slow operation where many users were blocked.
/// </summary>
internal static class Pace
{
    /// <summary>With this many operations in flight, more would only queue, and delay the replies further.</summary>
    public const int Window = 8;

    public static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);

    /// <summary>The pause while the window is full. Stopping would miss that the client has found a new primary.</summary>
    public static readonly TimeSpan BlockedPause = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan s_tunnelPause = TimeSpan.FromMilliseconds(100);

    /// <summary>A delay that overruns by this much shows that the host is overloaded. The deployment's nodes may run on the same host.</summary>
    private static readonly TimeSpan s_overloadThreshold = TimeSpan.FromMilliseconds(20);

    private static readonly TimeSpan s_maxBackoff = TimeSpan.FromMilliseconds(100);

    /// <summary>Lengthens the pause of requests that only observe, because a tunnel costs far more than the server.</summary>
    public static TimeSpan ForObserving(RunningDeployment deployment, TimeSpan pause) =>
        deployment.Gateway is null ? pause : s_tunnelPause;

    /// <summary>Starts operations until it is stopped, then waits for those in progress.</summary>
    /// <param name="begin">Starts one operation, given its sequence number from 0. It must time out by itself.</param>
    public static async Task RepeatAsync(Func<int, Task> begin, TimeSpan pause, TimeProvider time, CancellationToken stop)
    {
        var inFlight = new List<Task>();
        var (number, lastBegan) = (0, 0L);
        while (!stop.IsCancellationRequested)
        {
            inFlight.RemoveAll(task => task.IsCompletedSuccessfully);
            if (inFlight.Count < Window || time.GetElapsedTime(lastBegan) >= BlockedPause)
            {
                lastBegan = time.GetTimestamp();
                inFlight.Add(begin(number++));
            }

            await PauseAsync(pause, time);
        }

        await Task.WhenAll(inFlight);
    }

    /// <summary>Pauses, and backs off further if the host is overloaded, so that the load does not distort the measurement.</summary>
    public static async Task PauseAsync(TimeSpan pause, TimeProvider time)
    {
        var began = time.GetTimestamp();
        await Task.Delay(pause, time, CancellationToken.None);
        var overrun = time.GetElapsedTime(began) - pause;
        if (overrun <= s_overloadThreshold)
            return;
        var backoff = overrun * 4;
        await Task.Delay(backoff < s_maxBackoff ? backoff : s_maxBackoff, time, CancellationToken.None);
    }
}
