namespace RedisInfra.Backups;

/// <summary>Compares without a replication offset. A key that seems to differ becomes a suspect, and is read again for a while, because of lag.</summary>
/// <param name="interval">The time between two readings of a suspect.</param>
internal abstract class SamplingComparer(ComparedSides sides, TimeSpan interval, Action<DatabaseKey, string> report) : KeyComparer(sides, report)
{
    private const int MaxSuspects = 5000;

    private static readonly TimeSpan s_settlingTime = TimeSpan.FromSeconds(5);

    protected Dictionary<DatabaseKey, Suspect> Suspects { get; } = [];

    /// <summary>Whether a match may be chance, so that it counts only if the deployment's key then stays the same.</summary>
    protected abstract bool ConfirmsMatches { get; }

    private int Samples => (int)(s_settlingTime / interval);

    public override async Task<string?> ComparePartAsync(DatabaseKey key, ValuePart part, Action<object?[]> onMatch, CancellationToken stop)
    {
        var suspect = new Suspect(Bytes: null);
        for (var sample = 0; sample <= Samples; sample++)
        {
            if (sample > 0)
            {
                await Task.Delay(interval, Sides.Time, stop);
                await PrepareSampleAsync([key], stop);
            }

            using var spool = new ReplySpool();
            var replies = await Task.WhenAll(
                Source.AskAsync([key], part.QueriesFor(Source), spool, stop), Target.AskAsync([key], part.QueriesFor(Target), spool, stop));
            suspect.Difference = part.DifferenceOf(replies[0], replies[1]);
            if (suspect.Difference is null)
            {
                onMatch(replies[0]);
                return null;
            }

            suspect.SourceVersions.Add(part.VersionOf(replies[0]));
            suspect.TargetVersions.Add(part.VersionOf(replies[1]));
        }

        return suspect.Finding;
    }

    protected override async Task CompareWholeAsync(SizedKey[] keys, CancellationToken stop)
    {
        await ReadFirstAsync(keys, stop);
        if (Suspects.Count >= MaxSuspects)
            await SettleSuspectsAsync(stop);
    }

    protected override Task SettleAsync(CancellationToken stop) => SettleSuspectsAsync(stop);

    /// <summary>Reads keys for the first time, and makes suspects of those that are not equal.</summary>
    protected abstract Task ReadFirstAsync(SizedKey[] keys, CancellationToken stop);

    /// <summary>Decides the suspects, and removes them.</summary>
    protected abstract Task SettleSuspectsAsync(CancellationToken stop);

    protected virtual Task PrepareSampleAsync(DatabaseKey[] keys, CancellationToken stop) => Task.CompletedTask;

    /// <summary>Keeps a key for later readings, unless they would only block the source again without deciding.</summary>
    protected void AddSuspect(DatabaseKey key, long bytes, string difference)
    {
        if (difference is KeyDifference.TooLargeToDecode)
            Record(key, difference);
        else
            Suspects[key] = new(bytes);
    }

    /// <summary>Reads both sides at once, and visits each key with its difference while the readings are valid.</summary>
    protected async Task ReadBothAsync(SizedKey[] keys, Action<KeyReading, KeyReading, string?> visit, CancellationToken stop)
    {
        using var spool = new ReplySpool();
        var readings = await Task.WhenAll(
            Source.ReadAsync(keys, spool, stop), Target.ReadAsync(Array.ConvertAll(keys, sized => sized.Key), spool, stop));
        var now = Now;
        foreach (var (theirs, ours) in readings[0].Zip(readings[1]))
            visit(theirs, ours, DifferenceOf(theirs, ours, now));
    }

    /// <summary>Reads the suspects again for a while, and removes those that have become equal.</summary>
    protected async Task SampleAsync(CancellationToken stop)
    {
        for (var sample = 0; sample < Samples && Suspects.Count > 0; sample++)
        {
            await Task.Delay(interval, Sides.Time, stop);
            foreach (var batch in InBatches(Suspects.Select(suspect => new SizedKey(suspect.Key, suspect.Value.Bytes))).ToList())
            {
                await PrepareSampleAsync(Array.ConvertAll(batch, sized => sized.Key), stop);
                await ReadBothAsync(batch, NoteSample, stop);
            }
        }
    }

    private void NoteSample(KeyReading theirs, KeyReading ours, string? difference)
    {
        var suspect = Suspects[theirs.Key];
        var version = ours.VersionOn(Target);
        var isEqual = ConfirmsMatches ? version == suspect.MatchingVersion : difference is null;
        suspect.Difference = difference;
        suspect.MatchingVersion = difference is null ? version : null;
        suspect.SourceVersions.Add(theirs.VersionOn(Source));
        suspect.TargetVersions.Add(version);
        if (isEqual)
            Suspects.Remove(theirs.Key);
    }

    /// <summary>A key, or a part of one, that has not been proved equal by any reading so far.</summary>
    protected sealed record Suspect(long? Bytes)
    {
        public string? Difference { get; set; }

        /// <summary>The key's version in the deployment, if it matched the source in the last sample.</summary>
        public ulong? MatchingVersion { get; set; }

        public HashSet<ulong> SourceVersions { get; } = [];

        public HashSet<ulong> TargetVersions { get; } = [];

        public string? Finding => SourceVersions.Count > 1 && TargetVersions.Count > 1 ? KeyDifference.Changing : Difference;
    }
}
