using System.Diagnostics;

namespace RedisInfra.Chaos;

/// <summary>Records acknowledged writes, and the periods in which losing them is allowed.</summary>
internal sealed class WriteLedger
{
    /// <summary>An AOF with fsync every second may lose two seconds of writes. A promoted replica may lack the writes that were in flight.</summary>
    private static readonly TimeSpan s_lossBeforeCrash = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly long _began = Stopwatch.GetTimestamp();
    private readonly List<(string Key, TimeSpan At)> _writes = [];
    private readonly List<(TimeSpan From, TimeSpan To)> _lossPeriods = [];

    public TimeSpan Now => Stopwatch.GetElapsedTime(_began);

    public int Count
    {
        get
        {
            lock (_lock)
                return _writes.Count;
        }
    }

    /// <param name="sentAt">When the write was sent. Its reply may be handled much later on a busy host, even after the server's death.</param>
    public void RecordAcknowledged(string key, TimeSpan sentAt)
    {
        lock (_lock)
            _writes.Add((key, sentAt));
    }

    /// <summary>Allows the loss of writes from just before a fault until <paramref name="after"/> from now.</summary>
    public void AllowLoss(TimeSpan after)
    {
        lock (_lock)
            _lossPeriods.Add((Now - s_lossBeforeCrash, Now + after));
    }

    /// <summary>
    /// Allows the loss of writes from just before a kill until it is complete. Later writes must survive, because a new primary may accept them at once.
    /// </summary>
    public async Task AllowLossDuringAsync(Func<Task> kill)
    {
        var began = Now;
        await kill();
        lock (_lock)
            _lossPeriods.Add((began - s_lossBeforeCrash, Now));
    }

    public bool IsLossAllowed(TimeSpan at) => _lossPeriods.Exists(e => e.From <= at && at <= e.To);

    public IReadOnlyList<(string Key, TimeSpan At)> Writes()
    {
        lock (_lock)
            return [.. _writes];
    }
}
