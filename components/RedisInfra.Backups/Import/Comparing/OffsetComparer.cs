namespace RedisInfra.Backups;

/// <summary>
/// Compares within an import that follows the replication stream. It halts the replay where the deployment has exactly the writes that
/// a reading of the source has, so one reading decides even a key that changes all the time.
/// </summary>
internal sealed class OffsetComparer(ComparedSides sides, StreamFollower stream, ChangeWriter changes, Action<DatabaseKey, string> report)
    : KeyComparer(sides, report)
{
    private const int AttemptsPerPart = 8;

    public override long Tolerance => Source.HasExactExpiries && Target.HasExactExpiries ? 0 : base.Tolerance;

    public override async Task<string?> ComparePartAsync(DatabaseKey key, ValuePart part, Action<object?[]> onMatch, CancellationToken stop)
    {
        for (var attempt = 0; attempt < AttemptsPerPart; attempt++)
        {
            using var spool = new ReplySpool();
            var theirs = (await Source.AskAtPositionsAsync([key], part.QueriesFor(Source), spool, stop))[0];
            await stream.AdvanceAsync(key, theirs.Position, changes, stop);
            var finding = part.DifferenceOf(theirs.Replies, await Target.AskAsync([key], part.QueriesFor(Target), spool, stop));
            if (finding is null)
                onMatch(theirs.Replies);
            var awaitsRepair = changes.Stale.Contains(key) || changes.PartlyStale.ContainsKey(key);
            if (finding is null || !awaitsRepair)
                return finding;
            await KeepImportGoingAsync(stop);
        }

        return KeyDifference.Changing;
    }

    protected override async Task CompareWholeAsync(SizedKey[] keys, CancellationToken stop)
    {
        changes.Unchanged.Clear();
        changes.Unchanged.UnionWith(keys.Select(sized => sized.Key));
        using (var spool = new ReplySpool())
        {
            var values = await Source.ReadAsync(keys, spool, stop);
            await stream.AdvanceAsync(changes, stop);
            await JudgeAsync(Array.FindAll(values, value => changes.Unchanged.Contains(value.Key)), spool, stop);
        }

        // The other keys were written while they were read.
        var written = Array.FindAll(keys, sized => !changes.Unchanged.Contains(sized.Key));
        changes.Unchanged.Clear();
        using var writtenSpool = new ReplySpool();
        var reads = await Source.ReadAtPositionsAsync(written, writtenSpool, stop);
        foreach (var together in reads.GroupBy(read => read.Position).OrderBy(group => group.Key.Offset))
        {
            var values = together.SelectMany(read => read.Values).ToArray();
            await stream.AdvanceAsync(values[0].Key, together.Key, changes, stop);
            await JudgeAsync(values, writtenSpool, stop);
        }
    }

    /// <summary>Compares values of the source with the deployment, which has exactly the same writes.</summary>
    private async Task JudgeAsync(KeyReading[] values, ReplySpool spool, CancellationToken stop)
    {
        // The import is about to replace a stale key with the source's value. A partly stale key cannot be judged, so it is replaced too.
        changes.Stale.UnionWith(values.Select(value => value.Key).Where(changes.PartlyStale.ContainsKey));
        var settled = Array.FindAll(values, value => !changes.Stale.Contains(value.Key));
        var found = await Target.ReadAsync(Array.ConvertAll(settled, value => value.Key), spool, stop);
        var now = Now;
        foreach (var (theirs, ours) in settled.Zip(found))
            Record(theirs.Key, DifferenceOf(theirs, ours, now));
    }
}
