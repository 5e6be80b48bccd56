namespace RedisInfra.Verification.Tests;

/// <summary>
/// A fake clock that jumps ahead by the length of each wait. Waits of more than ten seconds never end, because they are timeouts for real work
/// such as a running process.
/// </summary>
public sealed class JumpingTime() : FakeTimeProvider(DateTimeOffset.UtcNow)
{
    private static readonly TimeSpan s_longest = TimeSpan.FromSeconds(10);

    /// <summary>Counts from zero, so that a test can state a timestamp.</summary>
    public override long GetTimestamp() => base.GetTimestamp() - Start.Ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var jumps = dueTime >= TimeSpan.Zero && dueTime <= s_longest;
        if (jumps)
        {
            Advance(dueTime);
            new Task(() => callback(state)).Start(TaskScheduler.Current);
        }

        return new Timer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>
    /// Runs work whose loops share this kind of clock, one step at a time. On several threads, one loop could use up a
    /// timeout while another waits for the CPU.
    /// </summary>
    public static Task<T> RunInTurnsAsync<T>(Func<Task<T>> work)
    {
        var turns = new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler;
        return Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.None, turns).Unwrap();
    }
}
