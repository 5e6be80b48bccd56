namespace RedisInfra.Backups;

/// <summary>Spaces out the archiver's forks. It outlasts a chain, so that a server that each fork kills is not forked again and again.</summary>
internal sealed class BaseSpacing(TimeProvider time)
{
    private static readonly TimeSpan s_shortest = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_longest = TimeSpan.FromMinutes(10);

    private TimeSpan _pause;
    private long? _attemptedAt;

    /// <param name="isUrgent">Whether nothing can be restored without the new base.</param>
    public bool Allows(bool isUrgent) => _attemptedAt is not { } last || time.GetElapsedTime(last) >= (isUrgent ? _pause : s_longest);

    public void NoteAttempt(bool succeeded)
    {
        _attemptedAt = time.GetTimestamp();
        _pause = succeeded ? s_shortest : TimeSpan.FromTicks(Math.Clamp(2 * _pause.Ticks, s_shortest.Ticks, s_longest.Ticks));
    }
}
