namespace RedisInfra.Backups;

/// <summary>Compares outside an import. If one runs in another process, it is asked about the keys that changed while they were read.</summary>
internal sealed class SeparateComparer(ComparedSides sides, Action<DatabaseKey, string> report) : SamplingComparer(sides, s_allowedLag, report)
{
    /// <summary>The time in which an import in another process is expected to copy a write.</summary>
    private static readonly TimeSpan s_allowedLag = TimeSpan.FromMilliseconds(625);

    private readonly Queue<Matches> _unconfirmed = [];
    private readonly ComparisonClient _import = new(sides);
    private TargetWrites? _writes;

    // Values from different moments can be equal by chance, such as a counter that is too high and lags.
    protected override bool ConfirmsMatches => true;

    public override void Dispose()
    {
        _writes?.Dispose();
        base.Dispose();
    }

    protected override async Task ReadFirstAsync(SizedKey[] keys, CancellationToken stop)
    {
        var mark = (await WatchWritesAsync(stop)).Mark;
        var matches = new List<Match>(keys.Length);
        await ReadBothAsync(keys, (theirs, ours, difference) =>
        {
            var bytes = theirs.Length + ours.Length;
            if (difference is null)
                matches.Add(new(ours.Entry.Database, ours.Entry.Key!, ours.VersionOn(Target), bytes, ours.Length > 0 && ours.Entry.IsStream));
            else
                AddSuspect(theirs.Key, bytes, difference);
        }, stop);
        _unconfirmed.Enqueue(new(matches, mark, Sides.Time.GetTimestamp()));
        await ConfirmMatchesAsync(stop);
    }

    protected override async Task SettleAsync(CancellationToken stop)
    {
        if (_unconfirmed.Count > 0)
        {
            var remaining = s_allowedLag - Sides.Time.GetElapsedTime(_unconfirmed.Last().ReadAt);
            if (remaining > TimeSpan.Zero)
                await Task.Delay(remaining, Sides.Time, stop);
            await ConfirmMatchesAsync(_unconfirmed.Count, stop);
        }

        await SettleSuspectsAsync(stop);
    }

    protected override async Task SettleSuspectsAsync(CancellationToken stop)
    {
        foreach (var (key, finding) in await _import.AskAsync([.. Suspects.Keys], stop))
        {
            Suspects.Remove(key);
            Record(key, finding);
        }

        await SampleAsync(stop);
        foreach (var (key, suspect) in Suspects)
            Record(key, suspect.Finding);
        Suspects.Clear();
    }

    protected override async Task<string?> CompareInPartsAsync(DatabaseKey key, CancellationToken stop)
    {
        if (await _import.AskAsync([key], stop) is [var answer])
            return answer.Finding;
        var writes = await WatchWritesAsync(stop);
        var mark = writes.Mark;
        if (await base.CompareInPartsAsync(key, stop) is { } finding)
            return finding;
        // A part of a key that is being written may have matched by chance, but hardly twice.
        await writes.CatchUpAsync(stop);
        return writes.MayHaveWritten(key.Name!, mark) ? await base.CompareInPartsAsync(key, stop) : null;
    }

    private async Task<TargetWrites> WatchWritesAsync(CancellationToken stop) => _writes ??= await TargetWrites.WatchAsync(Sides, stop);

    private Task ConfirmMatchesAsync(CancellationToken stop) =>
        ConfirmMatchesAsync(_unconfirmed.Count(matches => Sides.Time.GetElapsedTime(matches.ReadAt) >= s_allowedLag), stop);

    /// <summary>Reads those matching keys of the oldest batches again that a write may have reached since, which would make the match chance.</summary>
    private async Task ConfirmMatchesAsync(int batches, CancellationToken stop)
    {
        if (batches == 0)
            return;
        var writes = await WatchWritesAsync(stop);
        await writes.CatchUpAsync(stop);
        for (; batches > 0; batches--)
        {
            var (matches, mark, _) = _unconfirmed.Dequeue();
            // Client tracking does not report the progress of a stream's consumer groups.
            var doubtful = matches.FindAll(match => match.IsStream || Target.WasDisrupted || writes.MayHaveWritten(match.Name, mark));
            using var spool = new ReplySpool();
            var values = await Target.ReadAsync(doubtful.ConvertAll(match => new DatabaseKey(match.Database, match.Name)), spool, stop);
            foreach (var (match, value) in doubtful.Zip(values))
            {
                if (value.VersionOn(Target) != match.Version)
                    Suspects[value.Key] = new(match.Bytes);
            }
        }
    }

    /// <summary>A key that was equal on both sides, with its version in the deployment.</summary>
    private readonly record struct Match(int Database, byte[] Name, ulong Version, long Bytes, bool IsStream);

    /// <param name="Mark">The <see cref="TargetWrites.Mark"/> before the keys were read.</param>
    private sealed record Matches(List<Match> Keys, int Mark, long ReadAt);
}
