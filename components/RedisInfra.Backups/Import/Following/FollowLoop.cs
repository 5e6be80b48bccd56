using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Backups;

/// <summary>Keeps a follower going through the source's outages, and reports how far the deployment is behind.</summary>
internal sealed class FollowLoop(SourceDeployment source, IChangeFollower follower, ChangeWriter changes, ImportRun run, TimeProvider time)
{
    private const int MaxListedKeys = 100;

    /// <summary>The import ends after this long without a client write.</summary>
    private static readonly TimeSpan s_quietPeriod = TimeSpan.FromSeconds(10);

    /// <summary>A source that answers more slowly does not count as quiet, because clients may be waiting to write.</summary>
    private static readonly TimeSpan s_slowAnswer = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_progressInterval = TimeSpan.FromMilliseconds(250);

    private bool _hasApplied;
    private (string Obstacle, long At)? _reportedWait;

    public ChangeWriter Changes => changes;

    /// <summary>Other work that needs the follower, and so must not overlap its rounds.</summary>
    public Func<CancellationToken, Task> BetweenRounds { get; set; } = _ => Task.CompletedTask;

    private TimeSpan Lag => time.GetElapsedTime(follower.CurrentAsOf);

    /// <summary>Learns of a value that the initial copy or a later one writes.</summary>
    public void NoteWritten(RdbEntry entry)
    {
        changes.Expiries.Note(entry);
        (follower as TrackingFollower)?.RememberStream(entry);
    }

    /// <summary>Repeats a step until the source recovers, and meanwhile applies the writes that have arrived.</summary>
    public Task RetryAsync(Func<Task> step, CancellationToken stop)
    {
        int? reportedKeys = null;

        async Task ApplyAndReportAsync()
        {
            await ApplyReceivedAsync(stop);
            // Writes that were on their way can make more keys uncertain.
            if (reportedKeys != follower.Outdated)
                run.Report?.Invoke(DescribeCopy());
            reportedKeys = follower.Outdated;
        }

        return source.RetryAsync(step, stop, ApplyAndReportAsync);
    }

    /// <summary>Applies the writes that have arrived, as far as that is possible without the source.</summary>
    public async Task ApplyReceivedAsync(CancellationToken stop)
    {
        try
        {
            await follower.ApplyReceivedAsync(changes, stop);
            _hasApplied = true;
        }
        catch (IOException)
        {
            // The next attempt to follow meets the same command, and reports it.
            _hasApplied = false;
        }
    }

    /// <summary>Says which of the source's writes the deployment has, in sentences without the last full stop.</summary>
    public string DescribeCopy()
    {
        var until = (time.GetUtcNow() - Lag).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
        var state = _hasApplied && follower is StreamFollower
            ? $"The deployment has every write that the import has received. Others that the source took after {until} UTC are missing"
            : $"The deployment may lack the writes that the source took after {until} UTC";
        var uncertain = follower.ListUncertainKeys();
        if (uncertain.Count == 0)
            return state;
        return $"{state}. These keys could not be copied again, and may be stale: {ShortList.Of(uncertain, MaxListedKeys)}";
    }

    public async Task CatchUpAsync(CancellationToken stop)
    {
        await using var progress = ShowProgress();
        await RetryAsync(() => follower.CatchUpAsync(changes, stop), stop);
    }

    public async Task FollowUntilAsync(Func<bool> isDone, CancellationToken stop)
    {
        await using var progress = ShowProgress();
        while (!isDone())
        {
            await KeepUpAsync(stop);
            await Task.Delay(s_pause, time, stop);
        }
    }

    /// <summary>Follows until the source's clients have stopped writing, and applies their last writes.</summary>
    /// <param name="writers">If set, the clients that may write must also have disconnected.</param>
    public async Task FollowUntilQuietAsync(WriterWatch? writers, CancellationToken stop)
    {
        await using var progress = ShowProgress();
        ImmutableHashSet<string> writeCommands = [];
        await RetryAsync(async () => writeCommands = await ListWriteCommandsAsync(stop), stop);
        var lastWrite = time.GetTimestamp();
        WriteCounters[] counters = [];
        while (true)
        {
            var (previous, disruptions, checkedAt) = (counters, source.Disruptions, time.GetTimestamp());
            // This precedes the counters, so that they include the last write of a client that has just disconnected.
            var writersAreGone = writers?.HasNoWriterSince(lastWrite) ?? true;
            await RetryAsync(async () => counters = await WriteCounters.ReadAsync(source.Primaries, writeCommands), stop);
            var wasSlow = time.GetElapsedTime(checkedAt) >= s_slowAnswer;
            var hasChanged = await KeepUpAsync(stop);

            // Changes include expiry and eviction, which the counters do not. But the counters do not tell databases apart.
            var usesCounters = source.Scan.ReadsAllDatabases && Array.TrueForAll(counters, primary => primary.AreReported);
            var mayHaveWritten = wasSlow || (usesCounters ? !counters.SequenceEqual(previous) : hasChanged);
            var isIdle = !mayHaveWritten && time.GetElapsedTime(lastWrite, checkedAt) >= s_quietPeriod;
            if (isIdle)
                ReportWait(writers?.DescribeObstacle());
            var isQuiet = isIdle && writersAreGone;
            if (isQuiet)
                await RetryAsync(() => DrainAsync(stop), stop);
            if (mayHaveWritten || source.Disruptions != disruptions)
                lastWrite = time.GetTimestamp();
            else if (isQuiet)
                return;
            await Task.Delay(s_pause, time, stop);
        }
    }

    /// <summary>Applies all that is left, and the function libraries, once clients have stopped writing.</summary>
    public async Task DrainAsync(CancellationToken stop)
    {
        await follower.DrainAsync(changes, stop);
        if (await source.ReadLibrariesAsync() is { } libraries)
            await changes.Writer.LoadLibrariesAsync(libraries, deletesOthers: false, stop);
        await source.RequireSamePrimariesAsync();
    }

    // The list changes with each command of a listed client, so it is not reported every time.
    private void ReportWait(string? obstacle)
    {
        var isKnown = _reportedWait is var (reported, at) && (reported == obstacle || time.GetElapsedTime(at) < s_quietPeriod);
        if (obstacle is null || isKnown)
            return;
        run.Report?.Invoke($"waiting for {obstacle} [writers-connected]");
        _reportedWait = (obstacle, time.GetTimestamp());
    }

    private Task<ImmutableHashSet<string>> ListWriteCommandsAsync(CancellationToken stop) =>
        KeyScan.AskSourceAsync(() => WriteCounters.ListWriteCommandsAsync(source.Primaries[0]), stop);

    private async Task<bool> KeepUpAsync(CancellationToken stop)
    {
        var hasChanged = false;
        await RetryAsync(async () => hasChanged = await follower.KeepUpAsync(changes, stop), stop);
        await BetweenRounds(stop);
        return hasChanged;
    }

    // A timer reports, so that the lag is seen to grow while either side stalls.
    private ITimer ShowProgress() =>
        time.CreateTimer(_ => run.Progress?.Invoke(DescribeProgress()), state: null, TimeSpan.Zero, s_progressInterval);

    private string DescribeProgress()
    {
        var line = string.Create(CultureInfo.InvariantCulture, $"followed {follower.Followed:#,0} changes, lag {Lag.TotalSeconds:0.0} s");
        return follower.Outdated is > 0 and var keys ? string.Create(CultureInfo.InvariantCulture, $"{line}, {keys:#,0} keys to copy again") : line;
    }
}
