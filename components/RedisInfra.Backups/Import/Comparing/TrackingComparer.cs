namespace RedisInfra.Backups;

/// <summary>Compares within an import that follows by client tracking, and so copies each changed key whole.</summary>
internal sealed class TrackingComparer(ComparedSides sides, TrackingFollower tracking, ChangeWriter changes, Action<DatabaseKey, string> report)
    : SamplingComparer(sides, interval: TimeSpan.FromMilliseconds(250), report)
{
    // A copy of a whole value does not depend on the value before it.
    protected override bool ConfirmsMatches => false;

    protected override async Task ReadFirstAsync(SizedKey[] keys, CancellationToken stop)
    {
        await ReadBothAsync(keys, (theirs, ours, difference) =>
        {
            if (difference is not null)
                AddSuspect(theirs.Key, theirs.Length + ours.Length, difference);
        }, stop);
    }

    protected override async Task PrepareSampleAsync(DatabaseKey[] keys, CancellationToken stop)
    {
        await KeepImportGoingAsync(stop);
        await tracking.CopyStreamsAsync(Array.ConvertAll(keys, key => key.Name), changes, stop);
    }

    protected override async Task SettleSuspectsAsync(CancellationToken stop)
    {
        await SampleAsync(stop);
        var isChanging = Suspects.ToLookup(suspect => suspect.Value.Finding is KeyDifference.Changing);
        Suspects.Clear();
        foreach (var (key, suspect) in isChanging[false])
            Record(key, suspect.Finding);
        foreach (var batch in InBatches(isChanging[true].Select(suspect => new SizedKey(suspect.Key, suspect.Value.Bytes))))
        {
            foreach (var (key, finding) in batch.Zip(await CopyAndCompareAsync(batch, stop)))
                Record(key.Key, finding);
        }
    }

    protected override async Task<string?> CompareInPartsAsync(DatabaseKey key, CancellationToken stop)
    {
        var finding = await base.CompareInPartsAsync(key, stop);
        return finding is KeyDifference.Changing ? (await CopyAndCompareAsync([new(key, Bytes: null)], stop))[0] : finding;
    }

    /// <summary>
    /// Compares keys that change faster than they are copied. The import replaces such a key at each round anyway, so the key is right if
    /// one of these copies arrives unchanged.
    /// </summary>
    private async Task<string?[]> CopyAndCompareAsync(SizedKey[] keys, CancellationToken stop)
    {
        var values = await Sides.Source.Scan.ReadAsync(keys, () => Sides.Writer.Now);
        await changes.CopyAsync(values, stop);
        using var spool = new ReplySpool();
        var found = await Target.ReadAsync(Array.ConvertAll(keys, sized => sized.Key), spool, stop);
        var now = Now;
        return [.. values.Zip(found, (theirs, ours) => DifferenceOf(new(theirs), ours, now))];
    }
}
