namespace RedisInfra.Operations.Tests;

/// <summary>A clock that advances by one step whenever it is read, so that a slow machine changes no result.</summary>
internal sealed class SteppedTime(TimeSpan step = default) : TimeProvider
{
    private static readonly TimeSpan s_longestPause = TimeSpan.FromSeconds(1);

    private readonly TaskCompletionSource<Action> _longWait = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _ticks;

    /// <summary>Completes when a long wait begins, with the action that ends the wait. A short pause ends at once.</summary>
    public Task<Action> LongWait => _longWait.Task;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Interlocked.Add(ref _ticks, step.Ticks);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var isLong = dueTime > s_longestPause;
        if (isLong)
            _longWait.TrySetResult(() => callback(state));
        return base.CreateTimer(callback, state, isLong ? Timeout.InfiniteTimeSpan : TimeSpan.Zero, period);
    }
}
