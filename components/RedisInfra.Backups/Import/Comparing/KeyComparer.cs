namespace RedisInfra.Backups;

/// <summary>
/// Compares given keys in batches, and reports each that differs or stays undecided. A subclass knows how to tell a difference from a
/// write that is still on its way. Calls must not overlap.
/// </summary>
internal abstract class KeyComparer(ComparedSides sides, Action<DatabaseKey, string> report) : IDisposable
{
    /// <summary>The memory use above which a key is read in parts, because <c>DUMP</c> would block its server for about a second.</summary>
    private const long LargeKeyBytes = 128 * 1024 * 1024;
    private const long BatchBytes = 8 * 1024 * 1024;

    /// <summary>The keys that were read whole, and have an element that only a reading in parts can compare.</summary>
    private readonly Queue<DatabaseKey> _undecoded = [];

    /// <summary>The keys that are read whole, because reading them in parts has not decided.</summary>
    private readonly HashSet<DatabaseKey> _readInParts = [];

    public ComparedSides Sides => sides;

    public SourceReader Source { get; } = new(sides.Source, sides.Writer, sides.Time);

    public TargetReader Target { get; } = new(sides.Writer, sides.Target, sides.Time);

    /// <summary>By how many milliseconds two expiry times may differ.</summary>
    public virtual long Tolerance => KeyDifference.ClockToleranceMilliseconds;

    /// <summary>The servers' time, as Unix time in milliseconds.</summary>
    public long Now => sides.Writer.Now.ToUnixTimeMilliseconds();

    public static KeyComparer For(ComparedSides sides, Action<DatabaseKey, string> report) => sides.Import switch
    {
        (StreamFollower stream, var changes) => new OffsetComparer(sides, stream, changes, report),
        (TrackingFollower tracking, var changes) => new TrackingComparer(sides, tracking, changes, report),
        _ => new SeparateComparer(sides, report),
    };

    /// <summary>Compares keys. Some results may come only from <see cref="FinishAsync"/>.</summary>
    public async Task CompareAsync(DatabaseKey[] keys, CancellationToken stop)
    {
        await KeepImportGoingAsync(stop);
        var sized = await Source.MeasureAsync(keys, stop);
        var memory = sides.Source.Memory;
        var largest = Math.Min(LargeKeyBytes, Math.Max(memory.LargestValue, memory.Window));
        foreach (var batch in InBatches(sized.Where(key => !(key.Bytes > largest))))
            await CompareWholeAsync(batch, stop);
        foreach (var key in Array.FindAll(sized, key => key.Bytes > largest))
        {
            var finding = await CompareInPartsAsync(key.Key, stop);
            if (KeyDifference.IsUndecided(finding) && sides.ReadsLargeKeysWhole)
            {
                _readInParts.Add(key.Key);
                await CompareWholeAsync([key], stop);
            }
            else if (finding is not null)
            {
                report(key.Key, finding);
            }
        }
    }

    /// <summary>Compares those of the deployment's keys that the source does not have now.</summary>
    public async Task CompareIfNotInSourceAsync(DatabaseKey[] keys, CancellationToken stop)
    {
        var missing = await Source.FindMissingAsync(keys, stop);
        await KeepImportGoingAsync(stop);
        foreach (var batch in InBatches(missing.Select(key => new SizedKey(key, Bytes: null))))
            await CompareWholeAsync(batch, stop);
    }

    /// <summary>Decides all keys that are still open.</summary>
    public async Task FinishAsync(CancellationToken stop)
    {
        await SettleAsync(stop);
        while (_undecoded.TryDequeue(out var key))
        {
            if (await CompareInPartsAsync(key, stop) is { } finding)
                report(key, finding is KeyDifference.TooLargeToRead ? KeyDifference.TooLargeToDecode : finding);
        }
    }

    /// <summary>Reads a part of a key from both sides, again if a difference may be due to lag.</summary>
    /// <param name="onMatch">Gets the source's replies while they are valid.</param>
    /// <returns>The finding, or null if the part is equal.</returns>
    public abstract Task<string?> ComparePartAsync(DatabaseKey key, ValuePart part, Action<object?[]> onMatch, CancellationToken stop);

    public virtual void Dispose()
    {
        Source.Dispose();
        Target.Dispose();
    }

    protected static IEnumerable<SizedKey[]> InBatches(IEnumerable<SizedKey> keys)
    {
        var batch = new List<SizedKey>();
        var bytes = 0L;
        foreach (var key in keys)
        {
            var size = key.Bytes ?? SizedKey.AssumedBytes;
            if (batch.Count > 0 && bytes + size > BatchBytes)
            {
                yield return [.. batch];
                batch.Clear();
                bytes = 0;
            }

            batch.Add(key);
            bytes += size;
        }

        if (batch.Count > 0)
            yield return [.. batch];
    }

    /// <summary>Reads keys with <c>DUMP</c>, and passes each finding to <see cref="Record"/>, now or in <see cref="SettleAsync"/>.</summary>
    protected abstract Task CompareWholeAsync(SizedKey[] keys, CancellationToken stop);

    protected virtual Task SettleAsync(CancellationToken stop) => Task.CompletedTask;

    /// <summary>Returns the finding for a large key, or null if it is equal.</summary>
    protected virtual Task<string?> CompareInPartsAsync(DatabaseKey key, CancellationToken stop) => new PartComparison(this, key, stop).RunAsync();

    protected Task KeepImportGoingAsync(CancellationToken stop) =>
        sides.Import is var (follower, changes) ? follower.CatchUpAsync(changes, stop) : Task.CompletedTask;

    protected string? DifferenceOf(KeyReading theirs, KeyReading ours, long now) => KeyDifference.Between(theirs, ours, now, Tolerance);

    protected void Record(DatabaseKey key, string? finding)
    {
        if (finding is KeyDifference.TooLargeToDecode && !_readInParts.Contains(key))
            _undecoded.Enqueue(key);
        else if (finding is not null)
            report(key, finding);
    }
}
