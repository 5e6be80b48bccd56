namespace RedisInfra.Verification;

/// <summary>Records the outcomes of a write loop or probe, in order of completion. It is thread-safe.</summary>
internal sealed class WriteLog(string key, TimeProvider time)
{
    private static readonly TimeSpan s_expiryInterval = TimeSpan.FromSeconds(1);

    private readonly List<Write> _writes = [];
    private readonly Lock _lock = new();

    private (int Offset, long At)? _last;
    private long? _refused;
    private long? _expirySet;

    public string Key => key;

    /// <summary>The offset that was acknowledged last; null before the first.</summary>
    public int? LastAcknowledged
    {
        get
        {
            lock (_lock)
                return _last?.Offset;
        }
    }

    /// <summary>The timestamp of the last acknowledgement; null before the first.</summary>
    public long? LastAt
    {
        get
        {
            lock (_lock)
                return _last?.At;
        }
    }

    /// <summary>The timestamp at which the node last rejected a write.</summary>
    public long? RefusedAt
    {
        get
        {
            lock (_lock)
                return _refused;
        }
    }

    /// <summary>Whether a write was acknowledged after the timestamp.</summary>
    public bool WroteSince(long timestamp) => LastAt > timestamp;

    /// <summary>Returns true once a second. The TTL needs renewing, because a write recreates a lost key without one.</summary>
    public bool TryClaimExpiryRenewal()
    {
        lock (_lock)
        {
            if (_expirySet is { } at && time.GetElapsedTime(at) < s_expiryInterval)
                return false;
            _expirySet = time.GetTimestamp();
            return true;
        }
    }

    public void Add(int offset, WriteOutcome outcome, long began, string? failure = null)
    {
        lock (_lock)
        {
            var now = time.GetTimestamp();
            _writes.Add(new Write(key, offset, outcome, began, now, failure));
            if (outcome == WriteOutcome.Acknowledged)
                _last = (offset, now);
        }
    }

    /// <summary>Records a rejected write. It cannot have been applied, so it is not kept for the final count.</summary>
    public void AddRefusal()
    {
        lock (_lock)
            _refused = time.GetTimestamp();
    }

    public IReadOnlyList<Write> Snapshot()
    {
        lock (_lock)
            return [.. _writes];
    }

    /// <summary>When writes were acknowledged, as timestamps.</summary>
    public IEnumerable<long> Acknowledgements => Snapshot().Where(w => w.Outcome == WriteOutcome.Acknowledged).Select(w => w.Ended);
}
