using System.Globalization;
using System.IO.Hashing;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Compares a source with a deployment once, in both directions. A key that seems to differ is examined again, because of lag.</summary>
internal sealed class DataComparison(SourceDeployment source, KeyWriter writer, TargetFacts target, ImportRun run, TimeProvider time)
{
    /// <summary>The memory use above which a key is not read, because <c>DUMP</c> would block its server for about a second.</summary>
    private const long LargeKeyBytes = 128 * 1024 * 1024;
    private const long BatchBytes = 8 * 1024 * 1024;

    /// <summary>Each batch costs a few round trips, whatever its size.</summary>
    private const int BatchKeys = 5000;
    private const int MaxSuspects = 5000;
    private const int MaxDifferences = 1000;

    private static readonly TimeSpan s_settlingTime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_trackingInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>The time in which an import in another process is expected to copy a write.</summary>
    private static readonly TimeSpan s_allowedLag = TimeSpan.FromMilliseconds(625);

    private readonly Func<DateTimeOffset>? _sourceClock = KeyDump.ClockFor(source.Version, writer);
    private readonly Func<DateTimeOffset>? _targetClock = KeyDump.ClockFor(target.Server, writer);
    private readonly ComparisonFindings _different = new(maxListed: 20);

    // A few differences prove the point, but the user must check each undecided key in another way.
    private readonly ComparisonFindings _undecided = new(maxListed: 1000);
    private readonly Dictionary<DatabaseKey, Suspect> _suspects = [];
    private readonly Queue<Matches> _unconfirmed = [];
    private long _keys;

    /// <summary>The import that runs in this process, which the comparison keeps going. Null if there is none.</summary>
    public (IChangeFollower Follower, ChangeWriter Changes)? Import { get; init; }

    private bool HasExactExpiries => Import?.Follower is StreamFollower && _sourceClock is null && _targetClock is null;

    // An import follows the source's evictions.
    private string EvictionNote => Import is null && source.Memory.EvictedKeys > 0
        ? "The source is evicting keys, which can explain those that it lacks. "
        : "";

    private TimeSpan SampleInterval => Import is null ? s_allowedLag : s_trackingInterval;

    /// <returns>The number of the source's keys.</returns>
    /// <exception cref="BackupException">Keys differ, or a strict comparison could not prove all keys equal.</exception>
    public async Task<long> RunAsync(CancellationToken stop)
    {
        var compared = new ProgressCounter(run.Progress, count => $"compared {count:#,0} keys", time);
        await ForEachBatchAsync(source.Scan.ListAsync(stop), keys => CompareAsync(keys, stop), compared, stop);
        var searched = new ProgressCounter(run.Progress, count => $"looked up {count:#,0} keys in the source", time);
        var present = KeyScan.ListAsync(target.Shards.Select(shard => shard.Server), only: null, "*", stop);
        await ForEachBatchAsync(present, FindExtraKeysAsync, searched, stop);
        await ConfirmMatchesAsync(waits: true, stop);
        await SettleAsync(stop);
        await source.RequireSamePrimariesAsync();
        await source.Memory.RefreshAsync(source.Primaries);

        if (_undecided.Count > 0)
            run.Warn?.Invoke($"{target.Name}: {_undecided.Count} keys are not proved equal, and may differ: {_undecided} [keys-not-compared]");
        if (_different.Count > 0)
        {
            throw new BackupException(
                $"{target.Name}: {(_different.Count >= MaxDifferences ? "at least " : "")}{_different.Count} keys differ from the source: "
                + $"{_different}. {EvictionNote}Stop other writers to {target.Name}, and import again with --overwrite [data-differs]");
        }

        if (_undecided.Count > 0 && run.IsStrict)
        {
            throw new BackupException(
                $"{target.Name}: the proof is incomplete, because the {_undecided.Count} keys in the warning may differ. The other keys "
                + "match. Add --large-keys for keys that are too large. Compare keys that kept changing "
                + "when the writes have stopped, and a module's values with its own commands [proof-incomplete]");
        }

        var verdict = _undecided.Count == 0
            ? "no difference"
            : $"the proof is incomplete, because the {_undecided.Count} keys in the warning may differ. The other keys match";
        run.Report?.Invoke(string.Create(CultureInfo.InvariantCulture, $"compared {_keys:#,0} keys with the source: {verdict}"));
        return _keys;
    }

    private static IEnumerable<SizedKey[]> InBatches(IEnumerable<SizedKey> keys)
    {
        var total = 0L;
        var batches = keys.ToLookup(key => (total += key.Bytes ?? SizedKey.AssumedBytes) / BatchBytes);
        return batches.SelectMany(batch => batch.Chunk(BatchKeys));
    }

    private static IAsyncEnumerable<DatabaseKey[]> InBatches(IAsyncEnumerable<(int Database, RedisKey[] Keys)> pages) => pages
        .SelectMany(page => page.Keys.Where(name => name != RestoreMarker.Key).Select(name => new DatabaseKey(page.Database, name)))
        .Chunk(BatchKeys);

    private static ulong VersionOf(RdbEntry value, bool hasStableExpiry) =>
        XxHash3.HashToUInt64(value.Value, hasStableExpiry ? value.ExpiresAt ?? 0 : 0);

    private async Task ForEachBatchAsync(
        IAsyncEnumerable<(int Database, RedisKey[] Keys)> pages, Func<DatabaseKey[], Task> examine, ProgressCounter counter, CancellationToken stop)
    {
        await foreach (var keys in InBatches(pages).TakeWhile(_ => _different.Count < MaxDifferences).WithCancellation(stop))
        {
            if (Import is var (follower, changes))
                await follower.CatchUpAsync(changes, stop);
            await examine(keys);
            await ConfirmMatchesAsync(waits: false, stop);
            if (_suspects.Count >= MaxSuspects)
                await SettleAsync(stop);
            counter.Add(keys.Length);
        }
    }

    private async Task CompareAsync(DatabaseKey[] keys, CancellationToken stop)
    {
        _keys += keys.Length;
        var sized = await source.Scan.MeasureAsync(keys);
        var largest = Math.Min(LargeKeyBytes, source.Memory.LargestValue);
        var isTooLarge = sized.ToLookup(key => key.Bytes > largest && !run.ComparesLargeKeys);
        foreach (var (key, size) in isTooLarge[true])
        {
            var exists = key.Database < target.Databases
                && await writer.WithRetriesAsync(key.Database, data => data.KeyExistsAsync(key.Name, CommandFlags.DemandMaster), stop);
            var reason = size > LargeKeyBytes
                ? "is too large to read without blocking the source"
                : "is too large for the source's free memory";
            (exists ? _undecided : _different).Add(key, exists ? reason : "is missing");
        }

        foreach (var batch in InBatches(isTooLarge[false]))
        {
            // Values from different moments can be equal by chance, such as a counter that is too high and lags.
            if (Import is (StreamFollower stream, var changes))
            {
                await stream.VisitAsync(batch, values => JudgeAsync(values, changes, stop), changes, stop);
                continue;
            }

            var matches = new List<(DatabaseKey Key, ulong Version, long Bytes)>();
            foreach (var (theirs, ours) in await ReadBothAsync(batch, stop))
            {
                var bytes = theirs.Value.Length + (long)ours.Value.Length;
                if (DifferenceOf(theirs, ours) is null)
                    matches.Add((DatabaseKey.Of(ours), VersionOf(ours, _targetClock is null), bytes));
                else
                    _suspects[DatabaseKey.Of(theirs)] = new(bytes);
            }

            if (Import is null)
                _unconfirmed.Enqueue(new(matches, time.GetTimestamp()));
        }
    }

    /// <summary>Reads matching keys from the deployment again. If a write was still on its way to a key, the match may have been chance.</summary>
    /// <param name="waits">Whether to wait until the recent matches are old enough, instead of leaving them to a later call.</param>
    private async Task ConfirmMatchesAsync(bool waits, CancellationToken stop)
    {
        while (_unconfirmed.TryPeek(out var matches))
        {
            var remaining = s_allowedLag - time.GetElapsedTime(matches.ReadAt);
            if (remaining > TimeSpan.Zero)
            {
                if (!waits)
                    return;
                await Task.Delay(remaining, time, stop);
            }

            _unconfirmed.Dequeue();
            var values = await ReadTargetAsync([.. matches.Keys.Select(match => match.Key)], stop);
            foreach (var (match, value) in matches.Keys.Zip(values))
            {
                if (VersionOf(value, _targetClock is null) != match.Version)
                    _suspects[match.Key] = new(match.Bytes);
            }
        }
    }

    private async Task FindExtraKeysAsync(DatabaseKey[] keys)
    {
        foreach (var database in keys.GroupBy(key => key.Database))
        {
            if (!await source.HasDatabaseAsync(database.Key))
            {
                foreach (var key in database)
                    _different.Add(key, "is not in the source");
                continue;
            }

            var exists = await source.Scan.ExistAsync(database);
            foreach (var key in database.Where((_, index) => !exists[index]))
                _suspects.TryAdd(key, new(Bytes: null));
        }
    }

    private async Task SettleAsync(CancellationToken stop)
    {
        if (Import is (StreamFollower stream, var changes))
        {
            foreach (var batch in SuspectsInBatches())
                await stream.VisitAsync(batch, values => JudgeAsync(values, changes, stop), changes, stop);
        }
        else
        {
            for (var sample = 0; sample < s_settlingTime / SampleInterval && _suspects.Count > 0; sample++)
                await SampleAsync(stop);
            foreach (var (key, suspect) in _suspects)
                Record(key, suspect.Difference, suspect.IsChanging);
        }

        _suspects.Clear();
    }

    /// <summary>Compares values of the source with the deployment, which has exactly the same writes.</summary>
    private async Task JudgeAsync(RdbEntry[] values, ChangeWriter changes, CancellationToken stop)
    {
        // The import is about to replace a stale key with the source's value.
        var settled = Array.FindAll(values, value => !changes.Stale.Contains(DatabaseKey.Of(value)));
        var found = await ReadTargetAsync(Array.ConvertAll(settled, DatabaseKey.Of), stop);
        foreach (var (theirs, ours) in settled.Zip(found))
            Record(DatabaseKey.Of(theirs), DifferenceOf(theirs, ours), isChanging: false);
    }

    /// <summary>Reads the suspects again, and clears those that have become equal.</summary>
    private async Task SampleAsync(CancellationToken stop)
    {
        await Task.Delay(SampleInterval, time, stop);
        foreach (var batch in SuspectsInBatches())
        {
            if (Import is (TrackingFollower tracking, var changes))
            {
                await tracking.CatchUpAsync(changes, stop);
                await tracking.CopyStreamsAsync(Array.ConvertAll(batch, sized => sized.Key.Name), changes, stop);
            }

            foreach (var (theirs, ours) in await ReadBothAsync(batch, stop))
            {
                var suspect = _suspects[DatabaseKey.Of(theirs)];
                var version = VersionOf(ours, _targetClock is null);
                var isMatchConfirmed = version == suspect.MatchingVersion;
                suspect.Difference = DifferenceOf(theirs, ours);
                suspect.MatchingVersion = suspect.Difference is null ? version : null;
                suspect.SourceVersions.Add(VersionOf(theirs, _sourceClock is null));
                suspect.TargetVersions.Add(version);
                // Client tracking copies whole values, so there a match cannot be chance.
                if (isMatchConfirmed || (suspect.Difference is null && Import is not null))
                    _suspects.Remove(DatabaseKey.Of(theirs));
            }
        }
    }

    private IEnumerable<SizedKey[]> SuspectsInBatches() =>
        InBatches(_suspects.Select(suspect => new SizedKey(suspect.Key, suspect.Value.Bytes)));

    private void Record(DatabaseKey key, string? difference, bool isChanging)
    {
        if (isChanging)
            _undecided.Add(key, "kept changing on both sides");
        else if (difference is not null)
            (difference is KeyDifference.Undecodable ? _undecided : _different).Add(key, difference);
    }

    private string? DifferenceOf(RdbEntry theirs, RdbEntry ours) => KeyDifference.Between(
        theirs, ours, writer.Now.ToUnixTimeMilliseconds(), HasExactExpiries ? 0 : KeyDifference.ClockToleranceMilliseconds);

    private async Task<IEnumerable<(RdbEntry Theirs, RdbEntry Ours)>> ReadBothAsync(SizedKey[] keys, CancellationToken stop)
    {
        var sides = await Task.WhenAll(
            source.Scan.ReadAsync(keys, _sourceClock),
            ReadTargetAsync(Array.ConvertAll(keys, sized => sized.Key), stop));
        return sides[0].Zip(sides[1]);
    }

    private Task<RdbEntry[]> ReadTargetAsync(DatabaseKey[] keys, CancellationToken stop)
    {
        Task<RdbEntry> ReadAsync(IConnectionMultiplexer connection, DatabaseKey key) => key.Database < target.Databases
            ? KeyDump.ReadAsync(connection.GetDatabase(key.Database), key, _targetClock)
            : Task.FromResult(new RdbEntry(key.Database, key.Name, ExpiresAt: null, []));

        return writer.WithRetriesAsync(database: 0, data => Task.WhenAll(keys.Select(key => ReadAsync(data.Multiplexer, key))), stop);
    }

    /// <summary>Keys that were equal on both sides, with their versions in the deployment.</summary>
    private sealed record Matches(List<(DatabaseKey Key, ulong Version, long Bytes)> Keys, long ReadAt);

    /// <summary>A key that has not been proved equal by any reading so far.</summary>
    private sealed record Suspect(long? Bytes)
    {
        public string? Difference { get; set; }

        /// <summary>The key's version in the deployment, if it matched the source in the last sample.</summary>
        public ulong? MatchingVersion { get; set; }

        public HashSet<ulong> SourceVersions { get; } = [];

        public HashSet<ulong> TargetVersions { get; } = [];

        public bool IsChanging => SourceVersions.Count > 1 && TargetVersions.Count > 1;
    }
}
