using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Loads a source's keys and function libraries into a deployment. Nothing is changed until the whole source has been read and checked.</summary>
/// <param name="overwrites">Whether the deployment's keys and libraries may be deleted.</param>
/// <param name="converts">Whether values may be converted to the deployment's RDB version.</param>
internal sealed class KeyLoader(RunningDeployment deployment, IKeySource source, bool overwrites, bool converts, TimeProvider time)
{
    private static readonly TimeSpan s_cleanupTimeout = TimeSpan.FromSeconds(10);

    private readonly TargetCensus _census = new(deployment, time);
    private int? _shards;
    private long? _sourceKeys;

    /// <summary>Whether the deployment's other keys stay. Overwriting then replaces only the keys that the source has.</summary>
    public bool Merges { get; init; }

    public DataParts LeavesOut { get; init; }

    public Action<string>? Warn { get; init; }

    public Action<string>? Progress { get; init; }

    /// <summary>A check of the source against the connected deployment, before either is read.</summary>
    public Func<KeyWriter, Task>? CheckSource { get; init; }

    /// <summary>A last check of the source, after all keys are written. If it throws, the restore marker stays, so the load counts as unfinished.</summary>
    public Func<Task>? ConfirmSource { get; init; }

    public bool HasChangedKeys { get; private set; }

    private string State => HasChangedKeys ? "The deployment is only partly loaded" : "No keys were changed";

    private string Again => (HasChangedKeys && !overwrites, source.IsLive) switch
    {
        (true, true) => "run the same command again with --overwrite",
        (true, false) => "run the same command again to resume",
        _ => "run the same command again",
    };

    private string StartOver => Merges ? "run the same command again" : "run the command again with --overwrite";

    /// <summary>Writes the source's keys, checks that they have arrived, and marks the load as finished.</summary>
    public Task<KeyTally> RunAsync(Action<long> report, CancellationToken stop) =>
        PrepareAndRunAsync(load => LoadAsync(load, report, stop), stop);

    /// <summary>Checks the source and makes room for it. Then runs the caller's steps, and explains a failure of the deployment.</summary>
    /// <param name="steps">They begin with <see cref="WriteAsync"/>, and end with <see cref="MarkFinishedAsync"/>.</param>
    public async Task<KeyTally> PrepareAndRunAsync(Func<PreparedLoad, Task<KeyTally>> steps, CancellationToken stop)
    {
        if (!deployment.ReachableFromHere)
            throw new BackupException($"{deployment.Name}: its nodes can't be reached from here");
        try
        {
            await CountAsync(stop);
            await using var writer = await KeyWriter.ConnectAsync(deployment, time);
            if (CheckSource is not null)
                await CheckSource(writer);
            // Reading a live source puts load on it, so check first that the deployment is empty or may be overwritten.
            if (source.IsLive)
                await CountKeysToDeleteAsync(writer, stop);
            if ((Merges || !overwrites) && await writer.ReadAsync(RestoreMarker.Key, stop) == source.Name)
                await writer.DeleteStagingKeysAsync(stop);
            var target = await TargetFacts.ReadAsync(deployment, writer.Primaries);
            var formats = new FormatAdapter(target, source, converts);
            var load = new PreparedLoad(writer, target, formats, new(target), new(writer, target));
            var survey = load.Survey;
            await SurveyAsync(load, stop);
            _sourceKeys = survey.Keys;
            formats.RequirePermission();
            if (source.Facts.HasModuleData && !Merges)
                Omission.ModuleData.RequireConsent(deployment.Name, LeavesOut, Warn);
            var deletes = await CheckAsync(load, stop);

            stop.ThrowIfCancellationRequested();
            if (deletes)
                await DeleteKeysAsync(writer, stop);
            if (source.Facts.ListsLibraries && !LeavesOut.HasFlag(DataParts.Functions))
                await writer.LoadLibrariesAsync(survey.Libraries, deletesOthers: overwrites && target.HasFunctions, stop);
            try
            {
                return await steps(load);
            }
            catch (Exception e)
            {
                if (HasChangedKeys && !RedisFailure.Is(e, CancellationToken.None))
                    await RenewMarkerAsync(writer);
                if (!deletes)
                    await RemoveLoneMarkerAsync(writer);
                throw;
            }
        }
        catch (OperationCanceledException e) when (stop.IsCancellationRequested)
        {
            throw new InterruptedException($"{deployment.Name}: {State}. To finish, {Again}", e);
        }
        catch (RedisNodeException e) when (!HasChangedKeys)
        {
            throw new BackupException($"{deployment.Name}: {e.Reason}", e);
        }
        catch (Exception e) when (RedisFailure.Is(e, stop))
        {
            throw new BackupException($"{deployment.Name}: {RedisFailure.ReasonOf(e).TrimEnd('.')}. {AdviceAfter(e)}", e);
        }
    }

    /// <summary>Marks the load as unfinished, and writes the source's keys.</summary>
    /// <param name="kept">If set, it compares the keys that a partial restore keeps.</param>
    public async Task<KeyTally> WriteAsync(PreparedLoad load, KeptKeys? kept, Action<long> report, CancellationToken stop)
    {
        HasChangedKeys = true;
        await LogOnNodesAsync(LogNote.LoadStarted);
        await load.Writer.WriteAsync(RestoreMarker.For(source.Name), stop);
        return await load.Writer.WriteAsync(Read(load, "sent", kept, stop), load.Survey.Streams, replaces: overwrites, report, stop);
    }

    /// <summary>Counts the keys, once each shard has a primary.</summary>
    public async Task<KeyCensus> CountAsync(CancellationToken stop)
    {
        var census = await _census.TakeAsync(settles: true, stop);
        if ((_shards ??= census.Planned) != census.Planned)
            throw new BackupException($"{deployment.Name}: the service changed its number of shards; when it has finished, {StartOver} [slots-moved]");
        if (census.HasAllPrimaries)
            return census;
        var primaries = census.Shards.Count(s => s.Value.IsPrimary);
        throw new BackupException($"{deployment.Name}: is not healthy ({primaries} of {census.Planned} shards have a primary); run `redisinfra up` to repair it");
    }

    /// <summary>Counts the keys after they were written.</summary>
    public async Task<KeyCountCheck> CountAgainAsync(PreparedLoad load, KeyCensus before, CancellationToken stop)
    {
        Progress?.Invoke("comparing the key counts");
        var now = await CountAsync(stop);
        var hasMarker = await load.Writer.ReadAsync(RestoreMarker.Key, stop) is not null;
        return new(deployment.Name, before, now, hasMarker, StartOver);
    }

    /// <summary>Deletes the restore marker, and warns of primaries that the load has filled.</summary>
    public async Task MarkFinishedAsync(PreparedLoad load, KeyCensus census, CancellationToken stop)
    {
        await load.Writer.DeleteAsync(RestoreMarker.Key, database: 0, stop);
        WarnOfFullPrimaries(census, load.Target.Shards.Max(load.Target.MemoryLimitOf));
    }

    /// <summary>Writes the restore marker, which blocks backups, even if the run is being cancelled. A full server rejects it until memory is freed.</summary>
    public async Task<bool> TryWriteMarkerAsync(KeyWriter writer)
    {
        using var timeout = new CancellationTokenSource(s_cleanupTimeout, time);
        try
        {
            await writer.WriteAsync(RestoreMarker.For(source.Name), timeout.Token).WaitAsync(timeout.Token);
            return true;
        }
        catch (Exception e) when (e is OperationCanceledException || RedisFailure.Is(e))
        {
            return false;
        }
    }

    /// <summary>Makes one pass over the source.</summary>
    /// <param name="kept">If set, it compares the keys that a partial restore keeps.</param>
    private IAsyncEnumerable<RdbEntry> Read(PreparedLoad load, string verb, KeptKeys? kept, CancellationToken stop)
    {
        var counter = CreateCounter(verb);
        var entries = source.ReadAsync(() => load.Writer.Now, stop);
        if (LeavesOut.HasFlag(DataParts.Functions))
            entries = entries.Where(entry => entry.Key is not null);
        if (Merges && !overwrites)
            entries = load.Existing.SkipAsync(entries, kept, stop);
        return entries.Select(entry => counter.CountKey(load.Formats.Adapt(entry)));
    }

    private async Task SurveyAsync(PreparedLoad load, CancellationToken stop)
    {
        var began = load.Writer.Now;
        var entries = Read(load, "checked", kept: null, stop);
        // A managed service may not have MEMORY USAGE.
        if (Merges && overwrites && deployment.Service is null)
            entries = load.Existing.DeductAsync(entries, load.Survey.Memory, stop);
        await foreach (var entry in entries.WithCancellation(stop))
            load.Survey.Add(entry, began);
    }

    /// <summary>Creates the counter of one pass over the source. The total is known after the first pass.</summary>
    private ProgressCounter CreateCounter(string verb) => _sourceKeys is { } total
        ? new(Progress, keys => $"{verb} {keys:#,0} of {total:#,0} keys", time)
        : new(Progress, keys => $"{verb} {keys:#,0} keys", time);

    /// <summary>Runs the preflight checks, and returns whether there are keys to delete.</summary>
    private async Task<bool> CheckAsync(PreparedLoad load, CancellationToken stop)
    {
        var (writer, target, _, survey, _) = load;
        var preflight = new LoadPreflight(target, survey, writer);
        preflight.CheckDatabases();
        var existing = await CountKeysToDeleteAsync(writer, stop);
        if (existing > 0 && survey.Lifetime.HasEnded(writer.Now))
            throw new BackupException($"{deployment.Name}: holds {existing} keys, but {source.Name} {(survey.Keys == 0 ? "is empty" : "has only expired keys")}, so nothing was deleted; to empty the deployment, run FLUSHALL (`redisinfra connect`) [source-empty]");
        var needsHeadroom = preflight.CheckMemory(source.Facts, deletes: existing > 0, Merges);
        await preflight.ProbeAsync(source.Facts.IsVerified ? null : Read(load, "tested", kept: null, stop), stop);
        if (needsHeadroom)
            await writer.AllowMemoryAsync(target.Headroom);
        return existing > 0;
    }

    /// <summary>Returns 0 if the deployment is empty, keeps its keys, or an interrupted restore resumes. Refuses other keys without <c>--overwrite</c>.</summary>
    private async Task<long> CountKeysToDeleteAsync(KeyWriter writer, CancellationToken stop)
    {
        var keys = (await CountAsync(stop)).Keys;
        var marker = keys > 0 ? await writer.ReadAsync(RestoreMarker.Key, stop) : null;
        var wasInterrupted = marker == source.Name;
        if (Merges && marker is not null && !wasInterrupted)
            throw new BackupException($"{deployment.Name}: {UnfinishedLoad.Describe(marker)}");
        if (Merges || (wasInterrupted && !source.IsLive && !overwrites))
            return 0;
        if (marker is not null)
            keys--;
        if (keys == 0 || overwrites)
            return keys;
        var origin = wasInterrupted ? " from an interrupted import, whose source may have changed since [import-interrupted]" : "";
        throw new BackupException($"{deployment.Name}: holds {keys} keys{origin}; add --overwrite to delete them first, restore with --match \"*\" to keep them, or choose an empty deployment [target-not-empty]");
    }

    private async Task DeleteKeysAsync(KeyWriter writer, CancellationToken stop)
    {
        var before = await CountAsync(stop);
        HasChangedKeys = true;
        Progress?.Invoke("deleting the existing keys");
        await writer.FlushAsync(stop);
        var isMarked = await TryWriteMarkerAsync(writer);
        await LogOnNodesAsync(LogNote.LoadFlushed);
        await writer.WaitForFreedMemoryAsync(stop);
        if (!isMarked)
            await writer.WriteAsync(RestoreMarker.For(source.Name), stop);
        var after = await CountAsync(stop);
        // A managed service need not count its flushes, but a lone marker proves that it was flushed.
        var isEmpty = deployment.Service is not null && after.Keys <= 1;
        if (!isEmpty && after.Shards.Any(shard => MayHaveMissedFlush(before.Shards[shard.Key], shard.Value)))
            throw new BackupException($"{deployment.Name}: a primary changed while the keys were deleted; run the same command again [failover-during-restore]");
    }

    // `diagnose` tells a load from an accident by these lines. A managed service has no log.
    private async Task LogOnNodesAsync(string step)
    {
        using var connections = new RedisNodes(deployment, time);
        await LogNote.MarkAsync(connections, deployment.Service is null ? deployment.DataNodes : [], step);
    }

    // Clients may have written new keys already, so the key count alone does not show whether a primary was flushed.
    private static bool MayHaveMissedFlush(KeyCount before, KeyCount after) =>
        after.Keys > 0 && (after.Process != before.Process || after.Flushed == before.Flushed);

    /// <summary>Writes the restore marker again, because an eviction, a flush or a failover may have removed it.</summary>
    private async Task RenewMarkerAsync(KeyWriter writer)
    {
        // A lower `maxmemory` evicts more keys, so it comes first.
        await writer.RestoreLimitsAsync();
        await TryWriteMarkerAsync(writer);
    }

    private async Task<KeyTally> LoadAsync(PreparedLoad load, Action<long> report, CancellationToken stop)
    {
        Task<long> CountMissingAsync() => load.Existing.CountMissingAsync(Read(load, "looked up", kept: null, stop), stop);

        var writer = load.Writer;
        var kept = new KeptKeys(writer);
        var before = await CountAsync(stop);
        var tally = await WriteAsync(load, kept, report, stop);
        var counts = await CountAgainAsync(load, before, stop);
        var deleted = Math.Max(0, counts.Deletions - writer.OwnDeletions);
        tally = counts.RequireAll(tally, deleted, writer.ExpiredKeys, writer.HashesWithExpiredFields);
        if (TargetCensus.HasNewPrimary(before, counts.Now))
        {
            // A promoted replica may lack keys, and clients' new keys would hide that in the count.
            var missing = await CountMissingAsync();
            if (missing > 0)
                throw new BackupException($"{deployment.Name}: a primary changed while keys were loaded, and {missing} of them are missing; {StartOver} [keys-missing]");
        }
        else if (deployment.Service is not null && await CountMissingAsync() is > 0 and var absent)
        {
            // A service's proxy can hide a failover, so each key is looked up.
            throw new BackupException($"{deployment.Name}: {absent} keys are missing after the load; stop clients that delete keys, and {StartOver} [keys-missing]");
        }

        if (ConfirmSource is not null)
            await ConfirmSource();
        await MarkFinishedAsync(load, counts.Now, stop);
        if (kept.Describe() is { } differences)
            Warn?.Invoke($"{deployment.Name}: {differences}");
        return tally with { Differing = kept.Differing };
    }

    private void WarnOfFullPrimaries(KeyCensus census, long limit)
    {
        if (deployment.Service is not null || census.Shards.Values.Where(shard => shard.Memory > limit).ToList() is not [_, ..] full)
            return;
        Warn?.Invoke(
            $"{deployment.Name}: all keys were loaded, but they fill {string.Join(", ", full.Select(shard => shard.Node))}. "
            + "A full primary evicts keys or rejects writes, as `memory.policy` says. Raise `memory.limit` to make room [full-after-load]");
    }

    /// <summary>Deletes the restore marker if it is the only key. A run that neither deleted nor wrote a key must not block backups.</summary>
    private async Task RemoveLoneMarkerAsync(KeyWriter writer)
    {
        using var timeout = new CancellationTokenSource(s_cleanupTimeout, time);
        try
        {
            if (await _census.TakeAsync(settles: false, timeout.Token) is { HasAllPrimaries: true, Keys: 1 })
                await writer.DeleteAsync(RestoreMarker.Key, database: 0, timeout.Token);
        }
        catch (Exception e) when (RedisFailure.Is(e))
        {
            // Ignore this cleanup failure, so that the original failure is reported.
        }
    }

    private string AdviceAfter(Exception failure)
    {
        return RedisFailure.WordOf(failure) switch
        {
            _ when KeyWriter.IsTransient(failure) => $"{State}. When the deployment is healthy, {Again} [load-interrupted]",
            "OOM" => $"{State}. Raise `memory.limit` and deploy, then {Again} [data-too-large]",
            "MISCONF" => $"{State}. Make the nodes' disks writable, then {Again} [target-rejects-writes]",
            _ => $"{State}. The server will refuse the same data again; change the source, or choose another deployment [load-refused]",
        };
    }
}
