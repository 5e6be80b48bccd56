using System.Collections.Immutable;

namespace RedisInfra.Backups;

/// <summary>Records all shards' streams into consecutive segments, for as long as none of them breaks.</summary>
/// <param name="start">The index of the segment to continue, or the shards' positions for a new chain.</param>
/// <param name="previous">The segment to continue; null for a new chain.</param>
internal sealed class ArchiveChain(SegmentIndex start, SegmentName? previous, SegmentSpool spool, TimeSpan interval, TimeProvider time)
    : IAsyncDisposable
{
    private const long LargestSegmentBytes = 16 * 1024 * 1024;

    private readonly ImmutableArray<ShardFollower> _shards = [.. start.Shards.Select(shard => new ShardFollower(shard, time))];
    private readonly SealSchedule _schedule = new(interval, time);
    private volatile IReadOnlyList<BackupManifest>? _bases = previous is null ? [] : null;

    /// <summary>The index of the newest segment, which may not be stored yet.</summary>
    public SegmentIndex End { get; private set; } = start;

    /// <summary>The stored segment that the chain continues; null for a new chain.</summary>
    public SegmentName? Previous { get; } = previous;

    public SegmentName? Newest { get; private set; } = previous;

    /// <summary>The backups that are believed to lie on this chain, newest first. Null until the storage has been asked.</summary>
    public IReadOnlyList<BackupManifest>? Bases
    {
        get => _bases;
        set => _bases = value;
    }

    /// <summary>Why some shard's stream is not being read, or null.</summary>
    public string? Problem => _shards.Select(shard => shard.Problem).FirstOrDefault(problem => problem is not null);

    public IEnumerable<NodeSample> Primaries => _shards.Select(shard => shard.Primary).OfType<NodeSample>();

    /// <summary>Acts on the latest samples, and seals a segment if one is due.</summary>
    /// <exception cref="HistoryLostException">The chain cannot be continued.</exception>
    public async Task StepAsync(NodeWatch watch)
    {
        var samples = watch.Samples;
        RequireSameShards(watch, samples);
        var isPaused = spool.IsFull;
        foreach (var shard in _shards)
            await shard.StepAsync(watch, samples, isPaused);

        var isSettled = Newest is { LacksBase: false } && Bases is not [] && Problem is null;
        _schedule.Observe(_shards.Sum(shard => shard.Recorder.Writes), isSettled);
        var isLarge = _shards.Sum(shard => shard.Recorder.UnsealedBytes) >= LargestSegmentBytes;
        if (!isPaused && (isLarge || _schedule.IsDue))
            Seal();
    }

    /// <summary>Stops reading, and seals what has been received.</summary>
    public async Task FinishAsync()
    {
        foreach (var shard in _shards)
            await shard.StopAsync();
        if (Bases is not [])
            Seal();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var shard in _shards)
            await shard.DisposeAsync();
    }

    private void RequireSameShards(NodeWatch watch, ImmutableArray<NodeSample> samples)
    {
        if (watch.Deployment.Shape.Slots > 0 == _shards[0].Recorder.Slots is null)
            throw new HistoryLostException("the deployment has another topology");
        bool IsKnown(string? slots) => slots is null || _shards.Any(shard => shard.Recorder.Slots == slots);

        if (samples.Any(sample => sample.Self?.MovesSlots == true || !IsKnown(sample.Slots)))
            throw new HistoryLostException("hash slots are moving between shards");
    }

    private void Seal()
    {
        _schedule.NoteSeal();
        if (!_shards.Any(shard => shard.Recorder.HasNews))
            return;
        var shards = _shards.Select(shard => shard.Recorder.Seal()).ToList();
        try
        {
            var index = new SegmentIndex(Newest?.Checksum ?? SegmentName.ChainStart, [.. shards.Select(shard => shard.Index)]);
            var through = index.Shards.Min(shard => shard.Through);
            var hasBase = Bases?.Any(backup => ArchiveRange.FirstMomentOf(backup) <= through && index.Continues(backup))
                ?? !Newest!.LacksBase;
            Newest = spool.Add(index, shards.Select(shard => shard.Parts), lacksBase: !hasBase);
            End = index;
        }
        finally
        {
            foreach (var part in shards.SelectMany(shard => shard.Parts))
                part.Dispose();
        }
    }
}
