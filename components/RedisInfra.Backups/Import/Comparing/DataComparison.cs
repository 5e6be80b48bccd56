using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Compares a source with a deployment once, in both directions, and gives the verdict.</summary>
/// <remarks>
/// A key is read in parts if it uses more than 128 MiB, or more than both the source's free memory and 1 % of its maxmemory. Other values above 4 MiB
/// pass through a temporary file. Without a replication offset, a differing key is read again for five seconds. An import that lags by more than 0.6
/// seconds can hide a difference in a busy key from a separate <c>compare</c>.
/// </remarks>
internal sealed class DataComparison(SourceDeployment source, KeyWriter writer, TargetFacts target, ImportRun run, TimeProvider time)
{
    /// <summary>Each batch costs a few round trips, whatever its size.</summary>
    private const int BatchKeys = 40_000;
    private const int BatchNameBytes = 2 * 1024 * 1024;
    private const int MaxDifferences = 1000;

    /// <summary>A source with a smaller window is not asked for names while it is asked for values.</summary>
    private const long LeastWindowToListAhead = 4 * 1024 * 1024;

    private readonly ComparisonFindings _different = new(maxListed: 20);
    private readonly ComparisonVerdict _verdict = new(target.Name, run);
    private readonly NameBalance _names = new();
    private long _keys;

    /// <summary>The import that runs in this process, which the comparison keeps going. Null if there is none.</summary>
    public (IChangeFollower Follower, ChangeWriter Changes)? Import { get; init; }

    // An import follows the source's evictions.
    private string EvictionNote => Import is null && source.Memory.EvictedKeys > 0
        ? "The source is evicting keys, which can explain those that it lacks. "
        : "";

    /// <returns>The number of the source's keys.</returns>
    /// <exception cref="BackupException">Keys differ, or could not be compared.</exception>
    public async Task<long> RunAsync(CancellationToken stop)
    {
        using (var comparer = KeyComparer.For(new(source, writer, target, run.ComparesLargeKeys, time) { Import = Import }, Record))
            await CompareAllAsync(comparer, stop);
        await source.RequireSamePrimariesAsync();
        await source.Memory.RefreshAsync(source.Primaries);

        if (_different.Count > 0)
        {
            throw new BackupException(
                $"{target.Name}: {(_different.Count >= MaxDifferences ? "at least " : "")}{_different.Count} keys differ from the source: "
                + $"{_different}. {EvictionNote}Stop other writers to {target.Name}, and import again with --overwrite [data-differs]");
        }

        _verdict.Conclude(_keys);
        return _keys;
    }

    private static async IAsyncEnumerable<DatabaseKey[]> InBatchesAsync(IAsyncEnumerable<(int Database, RedisKey[] Keys)> pages)
    {
        var batch = new List<DatabaseKey>();
        var nameBytes = 0L;
        await foreach (var (database, names) in pages)
        {
            foreach (var name in names)
            {
                byte[] bytes = name!;
                nameBytes += bytes.Length;
                if (!RestoreMarker.Is(bytes))
                    batch.Add(new(database, bytes));
            }

            if (batch.Count < BatchKeys && nameBytes < BatchNameBytes)
                continue;
            yield return [.. batch];
            batch.Clear();
            nameBytes = 0;
        }

        if (batch.Count > 0)
            yield return [.. batch];
    }

    private async Task CompareAllAsync(KeyComparer comparer, CancellationToken stop)
    {
        using var listing = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var subtracting = SubtractTargetNamesAsync(listing.Token);
        try
        {
            var compared = new ProgressCounter(run.Progress, count => $"compared {count:#,0} keys", time);
            await ForEachBatchAsync(source.Scan.ListAsync(stop), keys => CompareAsync(comparer, keys, stop), compared, stop);
            if (_different.Count < MaxDifferences)
            {
                await subtracting;
                var searched = new ProgressCounter(run.Progress, count => $"searched {count:#,0} keys for those that the source lacks", time);
                if (!_names.IsEven)
                    await ForEachBatchAsync(ListTargetAsync(stop), keys => FindExtraKeysAsync(comparer, keys, stop), searched, stop);
            }

            await comparer.FinishAsync(stop);
        }
        finally
        {
            await listing.CancelAsync();
            await subtracting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private IAsyncEnumerable<(int Database, RedisKey[] Keys)> ListTargetAsync(CancellationToken stop) =>
        KeyScan.ListAsync(target.Shards.Select(shard => shard.Server), only: null, "*", stop);

    private async Task SubtractTargetNamesAsync(CancellationToken stop)
    {
        await foreach (var keys in InBatchesAsync(ListTargetAsync(stop)))
            _names.Subtract(keys);
    }

    private async Task ForEachBatchAsync(
        IAsyncEnumerable<(int Database, RedisKey[] Keys)> pages, Func<DatabaseKey[], Task> examine, ProgressCounter counter, CancellationToken stop)
    {
        await using var batches = InBatchesAsync(pages).GetAsyncEnumerator(stop);
        Task<bool>? next = null;
        try
        {
            while (_different.Count < MaxDifferences && await (next ?? batches.MoveNextAsync().AsTask()))
            {
                var keys = batches.Current;
                next = source.Memory.Window >= LeastWindowToListAhead ? batches.MoveNextAsync().AsTask() : null;
                await examine(keys);
                counter.Add(keys.Length);
            }
        }
        finally
        {
            // An enumerator cannot be disposed while it runs.
            await (next ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private Task CompareAsync(KeyComparer comparer, DatabaseKey[] keys, CancellationToken stop)
    {
        _keys += keys.Length;
        _names.Add(keys);
        return comparer.CompareAsync(keys, stop);
    }

    private async Task FindExtraKeysAsync(KeyComparer comparer, DatabaseKey[] keys, CancellationToken stop)
    {
        var doubtful = new List<DatabaseKey>();
        foreach (var database in keys.Where(_names.MayBeOneSided).GroupBy(key => key.Database))
        {
            if (await source.HasDatabaseAsync(database.Key))
            {
                doubtful.AddRange(database);
                continue;
            }

            foreach (var key in database)
                Record(key, KeyDifference.Extra);
        }

        await comparer.CompareIfNotInSourceAsync([.. doubtful], stop);
    }

    private void Record(DatabaseKey key, string finding)
    {
        if (KeyDifference.IsUndecided(finding))
            _verdict.AddUndecided(key, PartOf(finding), finding);
        else
            _different.Add(key, finding);
    }

    private static DataParts PartOf(string undecided) => undecided switch
    {
        KeyDifference.Changing => DataParts.ChangingKeys,
        KeyDifference.Undecodable => DataParts.ModuleValues,
        _ => DataParts.LargeKeys,
    };
}
