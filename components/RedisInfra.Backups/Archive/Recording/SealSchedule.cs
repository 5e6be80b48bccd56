namespace RedisInfra.Backups;

/// <summary>Decides when a segment is due. An idle deployment needs segments only to show that its archiver runs.</summary>
internal sealed class SealSchedule(TimeSpan interval, TimeProvider time)
{
    private static readonly TimeSpan s_idleAfter = TimeSpan.FromSeconds(30);

    private long _sealedAt = time.GetTimestamp();
    private long _activeAt = time.GetTimestamp();
    private long _writes;

    /// <summary>Leaves time for an upload within the minute after which <c>status</c> warns.</summary>
    public static TimeSpan IdleInterval { get; } = TimeSpan.FromSeconds(45);

    public bool IsDue => time.GetElapsedTime(_sealedAt) >= (time.GetElapsedTime(_activeAt) > s_idleAfter ? IdleInterval : interval);

    /// <param name="writes">The number of writes since the chain began.</param>
    /// <param name="isSettled">Whether the chain has a base, and all streams are being read.</param>
    public void Observe(long writes, bool isSettled)
    {
        if (writes != _writes || !isSettled)
            (_writes, _activeAt) = (writes, time.GetTimestamp());
    }

    public void NoteSeal() => _sealedAt = time.GetTimestamp();
}
