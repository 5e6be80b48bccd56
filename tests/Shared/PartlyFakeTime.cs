namespace RedisInfra.Tests;

/// <summary>
/// The system's clock with some parts replaced, for code that waits for real servers. A <see cref="FakeTimeProvider"/>
/// replaces the date, the stopwatch and the timers together, so such code would never wake up.
/// </summary>
internal sealed class PartlyFakeTime : TimeProvider
{
    public Func<DateTimeOffset> Now { get; init; } = System.GetUtcNow;

    /// <summary>Measures elapsed time.</summary>
    public TimeProvider Stopwatch { get; init; } = System;

    /// <summary>Gets the delay that a new timer asks for, and returns the real delay after which it fires.</summary>
    public Func<TimeSpan, TimeSpan> OnTimer { get; init; } = delay => delay;

    public override long TimestampFrequency => Stopwatch.TimestampFrequency;

    public override DateTimeOffset GetUtcNow() => Now();

    public override long GetTimestamp() => Stopwatch.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        System.CreateTimer(callback, state, OnTimer(dueTime), period);
}
