using System.Net.Sockets;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Imports from a running source. A live import starts over if it has lost track of the source's changes.</summary>
internal sealed class ServerImport(SourceDeployment source, RunningDeployment deployment, ImportRun run, Action<long> report, TimeProvider time)
{
    private const int MaxCopies = 5;

    /// <summary>How many keys a small shard may lose between two copies without looking emptied.</summary>
    private const int FewKeys = 100;

    private readonly SourceFence _fence = new(source.Settings, run.Warn, time);
    private bool _hasChangedKeys;
    private bool _hasCopied;
    private bool _hasCheckedClients;

    /// <summary>What the last copy has left in the deployment.</summary>
    private string _state = "The deployment keeps the keys that it has";

    public async Task<KeyTally> CopyAsync(bool empties, CancellationToken stop)
    {
        using var keys = await OpenKeysAsync(tryReplicate: null);
        return await CreateLoader(keys, empties, stop).RunAsync(report, stop);
    }

    public async Task<KeyTally> FollowAsync(bool empties, Action? onCopied, CancellationToken stop)
    {
        void Announce()
        {
            if (_hasCopied)
                run.Report?.Invoke("all keys are copied again");
            else
                onCopied?.Invoke();
            _hasCopied = true;
        }

        await source.RetryAsync(RequireCutOverRightsAsync, stop);
        // The libraries are read again at the end, even from a source that sends a snapshot.
        await source.RetryAsync(source.ReadLibrariesAsync, stop);
        await using var writers = await WatchWritersAsync(stop);
        for (var copies = 1; ; copies++)
        {
            try
            {
                return await CopyAndFollowAsync(empties, writers, Announce, stop);
            }
            catch (Exception e) when (e is IOException or SocketException)
            {
                stop.ThrowIfCancellationRequested();
                if (copies == MaxCopies)
                    throw LiveImport.SourceLost(source.Settings, e, $"The import has started {MaxCopies} times. {_state}");
                run.Warn?.Invoke($"{source.Settings.Address}: {e.Message}. All keys must be copied again [import-restarted]");
            }

            await WaitForSourceAsync(stop);
        }
    }

    private async Task RequireCutOverRightsAsync()
    {
        if (run.CutsOverWhen is null)
            return;
        // The deployment's own nodes would fail the fence's checks with a misleading cause.
        await using (var writer = await KeyWriter.ConnectAsync(deployment, time))
            await SourceGuards.CheckAsync(source, deployment.Name, writer);
        try
        {
            await _fence.PrepareAsync(source.Addresses);
        }
        finally
        {
            await _fence.ReleaseAsync();
        }
    }

    /// <summary>Returns null if the import need not wait for the source's clients.</summary>
    private async Task<WriterWatch?> WatchWritersAsync(CancellationToken stop)
    {
        WriterWatch? writers = null;
        if (run.CutsOverWhen is null && !run.LeavesOut.HasFlag(DataParts.LateWrites))
            await source.RetryAsync(async () => writers = await WriterWatch.StartAsync(source, time), stop);
        return writers;
    }

    private async Task<ServerSource> OpenKeysAsync(Func<Action<Stream>, CancellationToken, Task<bool>>? tryReplicate)
    {
        var slots = await ServerSource.ReadSlotsAsync(source.Primaries[0]);
        return new(source.Settings, source.Primaries, source.Scan, slots, run.Progress, time)
        {
            TryReplicate = tryReplicate,
            OnDownloaded = ReviewDownloadAsync,
        };
    }

    private async Task ReviewDownloadAsync(ServerSource keys)
    {
        // A key that has just moved would look like an orphan.
        await SourceGuards.RefuseMigrationAsync(source);
        source.RequireConsent(keys.Orphans.Describe());
        if (!keys.Facts.ListsLibraries && !run.LeavesOut.HasFlag(DataParts.Functions))
            source.RequireConsent(Omission.UnreadLibraries);
        if (keys.WasScanned && await SearchIndexes.MayExistAsync(source.Primaries[0]))
            source.RequireConsent(Omission.ModuleData);
    }

    private async Task CheckSourceAsync(KeyWriter writer, CancellationToken stop)
    {
        await SourceGuards.CheckAsync(source, deployment.Name, writer);
        if (!_hasCheckedClients)
            await ClientCheck.RunAsync(source, deployment, writer, run, isAlone: false, time, stop);
        _hasCheckedClients = true;
    }

    private KeyLoader CreateLoader(ServerSource keys, bool overwrites, CancellationToken stop) => new(deployment, keys, overwrites, run.Converts, time)
    {
        LeavesOut = run.LeavesOut,
        Warn = run.Warn,
        Progress = run.Progress,
        CheckSource = writer => CheckSourceAsync(writer, stop),
        ConfirmSource = keys.RequireSameSlotsAsync,
    };

    private async Task<KeyTally> CopyAndFollowAsync(bool empties, WriterWatch? writers, Action onCopied, CancellationToken stop)
    {
        await using var changes = new SourceChanges(source, run, time);
        using var keys = await OpenKeysAsync(changes.TryReplicateAsync);
        var loader = CreateLoader(keys, empties || _hasChangedKeys, stop);

        async Task<KeyTally> RunStepsAsync(PreparedLoad load)
        {
            var before = await loader.CountAsync(stop);
            await using var watch = new TargetWatch(deployment, before, run.Report, time, stop);
            var import = new LiveImport(source, changes.Follower, loader, load, watch, _fence, run, time) { Orphans = keys.Orphans, Writers = writers };
            try
            {
                return await import.RunAsync(report, onCopied, stop);
            }
            finally
            {
                _state = import.DescribeCopy();
            }
        }

        try
        {
            return await loader.PrepareAndRunAsync(RunStepsAsync, stop);
        }
        finally
        {
            _hasChangedKeys |= loader.HasChangedKeys;
        }
    }

    private async Task WaitForSourceAsync(CancellationToken stop)
    {
        try
        {
            await source.RetryAsync(() => RefuseEmptiedShardAsync(stop), stop);
        }
        catch (IOException e)
        {
            throw LiveImport.SourceLost(source.Settings, e, _state);
        }
    }

    // After a restart without persistence, the deployment has the only copy of that shard's data.
    private async Task RefuseEmptiedShardAsync(CancellationToken stop)
    {
        await source.RequireSamePrimariesAsync();
        await KeyScan.AskSourceAsync(() => Task.WhenAll(source.Primaries.Select(primary => primary.DatabaseSizeAsync())), stop); // fails while loading
        if (!_hasChangedKeys)
            return;
        var copied = await CountCopiedKeysAsync(stop);
        foreach (var (shard, primary) in source.Primaries.Index())
        {
            var counts = await KeyScan.AskSourceAsync(() => KeyScan.CountAsync(primary, source.Settings.Database), stop);
            var theirs = counts.Sum(count => count.Keys);
            var ours = copied.GetValueOrDefault(shard);
            var hasLostHalf = ours > (2 * theirs) + FewKeys;
            if (!hasLostHalf)
                continue;
            throw new BackupException(
                $"{source.Addresses[shard]}: has only {theirs} keys left, so its {ours} keys in {deployment.Name} were kept. {_state}. "
                + $"To replace the keys, import again with --overwrite. To use them, delete the key {RestoreMarker.Key} [source-shrank]");
        }
    }

    /// <summary>Counts the deployment's keys by their shard in the source. It lists them, because the two may divide the slots differently.</summary>
    private async Task<Dictionary<int, long>> CountCopiedKeysAsync(CancellationToken stop)
    {
        await using var writer = await KeyWriter.ConnectAsync(deployment, time);
        var counts = new Dictionary<int, long>();
        await foreach (var (_, keys) in KeyScan.ListAsync(writer.Primaries, only: null, "*", stop))
        {
            foreach (var shard in keys.Where(key => key != RestoreMarker.Key).Select(source.ShardOf))
                counts[shard] = counts.GetValueOrDefault(shard) + 1;
        }

        return counts;
    }
}
