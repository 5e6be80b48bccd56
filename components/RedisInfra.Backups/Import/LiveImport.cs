using System.Globalization;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Runs the steps of one live import: copy, follow, compare, and cut over or wait until the source is quiet.</summary>
/// <param name="fence">Stops the source's writes for a cut-over.</param>
/// <remarks>
/// The import copies a whole key if it cannot replay a command, such as a RENAME across hash slots, and delays that for keys above 100 kB by up to 30
/// seconds. It keeps about 30 bytes in memory for each key with a TTL. Writes that a script hides with <c>redis.set_repl</c> show only in a comparison. A
/// command is never sent twice: if it is unknown whether the deployment ran it, the import reads its keys and the offset from the source, and writes them
/// when the replay has reached that offset.
/// </remarks>
internal sealed class LiveImport(
    SourceDeployment source, IChangeFollower follower, KeyLoader loader, PreparedLoad load, TargetWatch watch, SourceFence fence,
    ImportRun run, TimeProvider time)
{
    private const int RoundsBeforePause = 20;

    private static readonly TimeSpan s_shortRound = TimeSpan.FromMilliseconds(100);

    private readonly FollowLoop _following = new(source, follower, new(load.Writer, load.Target, load.Formats, time), run, time);

    /// <summary>The keys that the source counts, and that the copy has left out.</summary>
    public required OrphanKeys Orphans { get; init; }

    /// <summary>Null if the import need not wait for the source's clients to disconnect.</summary>
    public required WriterWatch? Writers { get; init; }

    private bool CutsOver => run.CutsOverWhen is not null;

    /// <param name="state">What the deployment has, as a sentence without its full stop.</param>
    public static BackupException SourceLost(ImportSource source, Exception cause, string state) => new(
        $"{source.Address}: {cause.Message.TrimEnd('.')}. {state}. Import again with --overwrite once the source is healthy. "
        + $"If it is gone for good, delete the key {RestoreMarker.Key} to use the copy [source-lost]", cause);

    /// <inheritdoc cref="FollowLoop.DescribeCopy"/>
    public string DescribeCopy() => _following.DescribeCopy();

    /// <param name="onCopied">Called when the initial copy is complete, and the source's clients may stop.</param>
    /// <returns>The tally with the source's final key count, which the deployment has too.</returns>
    /// <exception cref="IOException">All keys must be copied again.</exception>
    public async Task<KeyTally> RunAsync(Action<long> report, Action onCopied, CancellationToken stop)
    {
        KeyTally tally;
        try
        {
            tally = await RunStepsAsync(report, onCopied, watch.Stop);
        }
        catch (Exception e)
        {
            // A failed release replaces this failure, so that the import does not start over while the source rejects writes.
            await fence.ReleaseAsync(watch.Fault ?? e);
            stop.ThrowIfCancellationRequested();
            // A fault of the deployment also shows as a timeout or as differing keys, which would name the wrong cause.
            await watch.RequireNoFaultAsync(stop);
            if (e is IOException)
                await _following.ApplyReceivedAsync(stop);
            throw;
        }

        await fence.ReleaseAsync();
        return tally;
    }

    private async Task<KeyTally> RunStepsAsync(Action<long> report, Action onCopied, CancellationToken stop)
    {
        load.Writer.OnEntry = _following.NoteWritten;
        var tally = await loader.WriteAsync(load, kept: null, report, stop);
        try
        {
            await _following.CatchUpAsync(stop);
            await using var requests = await ComparisonService.StartAsync(
                new(source, load.Writer, load.Target, run.ComparesLargeKeys, time) { Import = (follower, _following.Changes) });
            _following.BetweenRounds = requests.AnswerAsync;
            onCopied();
            if (run.CutsOverWhen is { } isRequested)
                await _following.FollowUntilAsync(isRequested, stop);
            if (run.Compares || CutsOver)
                await _following.RetryAsync(() => CompareAsync(stop), stop);
            if (CutsOver)
                await _following.RetryAsync(() => PauseSourceAsync(stop), stop);
            else
                await _following.FollowUntilQuietAsync(Writers, stop);
            source.RequireAllReplicas();
            tally = await CountSourceAsync(tally);
        }
        catch (IOException e) when (e is not HistoryLostException)
        {
            throw SourceLost(source.Settings, e, DescribeCopy());
        }

        return await FinishAsync(tally, stop);
    }

    private Task<long> CompareAsync(CancellationToken stop) =>
        new DataComparison(source, load.Writer, load.Target, run, time) { Import = (follower, _following.Changes) }.RunAsync(stop);

    private async Task PauseSourceAsync(CancellationToken stop)
    {
        try
        {
            foreach (var replica in await fence.PrepareAsync(source.Addresses))
                run.Warn?.Invoke($"{replica}: this replica can't be reached, so it will take writes if it is promoted [replica-not-stopped]");
            // The pause lasts about as long as the last round did.
            for (var round = 0; round < RoundsBeforePause; round++)
            {
                var began = time.GetTimestamp();
                await follower.CatchUpAsync(_following.Changes, stop);
                if (time.GetElapsedTime(began) < s_shortRound)
                    break;
            }

            await source.RequireSamePrimariesAsync();
            source.RequireAllReplicas();
            run.Report?.Invoke($"stopping the source's writes. To go back afterwards, run {fence.Undo}");
            await fence.PauseAsync();
            await _following.DrainAsync(stop);
        }
        catch
        {
            await fence.ReleaseAsync();
            throw;
        }
    }

    private async Task<KeyTally> CountSourceAsync(KeyTally copied)
    {
        var counts = await source.Scan.CountAsync();
        var keys = Math.Max(0, counts.Sum(d => d.Keys) - Orphans.Count);
        var expiring = Math.Clamp(counts.Sum(d => d.Expiring) - Orphans.Expiring, 0, keys);
        return copied with { Written = keys, Expiring = expiring, Expired = 0, Followed = follower.Followed };
    }

    private async Task<KeyTally> FinishAsync(KeyTally tally, CancellationToken stop)
    {
        var counts = await loader.CountAgainAsync(load, watch.Before, stop);
        watch.RequireNoFaultIn(counts.Now);
        // All deletions are the import's own. The source's count includes keys that have expired and are not yet removed.
        tally = counts.RequireAll(tally, deleted: 0, tally.Expiring, _following.Changes.HashesWithExpiredFields);
        if (CutsOver)
        {
            await fence.RejectWritesAsync();
            // The pause may have ended early, or a failover may have bypassed it.
            await _following.DrainAsync(stop);
        }

        await MarkFinishedAsync(counts.Now, stop);
        if (CutsOver)
            CompleteCutOver();
        return tally;
    }

    private async Task MarkFinishedAsync(KeyCensus census, CancellationToken stop)
    {
        await loader.MarkFinishedAsync(load, census, stop);
        try
        {
            // The retries of the last write can hide a failover.
            watch.RequireNoFaultIn(await loader.CountAsync(stop));
        }
        catch
        {
            await loader.TryWriteMarkerAsync(load.Writer);
            throw;
        }
    }

    private void CompleteCutOver()
    {
        fence.Keep();
        run.Report?.Invoke(string.Create(CultureInfo.InvariantCulture,
            $"switch the applications now: the source stopped taking writes {fence.StoppedFor.TotalSeconds:0.00} s ago, and all are copied"));
    }
}
