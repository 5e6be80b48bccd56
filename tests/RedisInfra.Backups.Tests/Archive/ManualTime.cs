namespace RedisInfra.Backups.Tests;

/// <summary>A clock that the test sets. Its timers fire only on request.</summary>
internal sealed class ManualTime : TimeProvider
{
    public DateTimeOffset Now { get; set; }

    public Action FireLastTimer { get; private set; } = () => { };

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow() => Now;

    public override long GetTimestamp() => Now.UtcTicks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        FireLastTimer = () => callback(state);
        return base.CreateTimer(_ => { }, state, dueTime, period);
    }
}
