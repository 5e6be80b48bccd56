using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Chooses a backup or replays an archive, restores it and reports the result, for the CLI, <c>StackClient</c> and the verifier.</summary>
internal sealed class DeploymentRestore(IBackupStore store, string stack, RunningDeployment target, TimeProvider time)
{
    public required IProgressView View { get; init; }

    public required Action<string> Print { get; init; }

    public required Action<string> Warn { get; init; }

    /// <summary>The temporary server that replays an archive. Null if the platform has none.</summary>
    public required TemporaryServer? TemporaryServer { get; init; }

    /// <summary>The owner that the target's backups name. Null if it has none.</summary>
    public required BackupOwner? Owner { get; init; }

    /// <inheritdoc cref="ArchiveReplay.RequireScratch"/>
    public Action<long>? RequireScratch { get; init; }

    /// <summary>Gets the chosen data before the user is asked, and throws if it may not be restored.</summary>
    public Action<RestoredData>? CheckData { get; init; }

    /// <summary>Null until <see cref="RunAsync"/> begins to load.</summary>
    public RestoredData? Data { get; private set; }

    /// <param name="confirm">Asked when the chosen backup or the reached moment has been printed.</param>
    /// <returns>Null if the restore was not confirmed.</returns>
    public async Task<KeyTally?> RunAsync(RestoreRequest request, Func<bool> confirm, CancellationToken stop)
    {
        if (request.At is { } point)
            return await RunToMomentAsync(request, point, confirm, stop);
        var backup = await new BackupCatalog(store, Warn) { Owner = Owner }.FindAsync(stack, target.Name, request.Backup, stop);
        if (BackupClock.FindProblem(backup, time.GetUtcNow()) is { } problem)
            Warn($"{target.Name}: {problem}");
        Print(RestoredData.DescribeBackup(backup));
        CheckData?.Invoke(RestoredData.Of(backup));
        if (!confirm())
            return null;

        var began = time.GetTimestamp();
        var tally = await LoadAsync(store, backup, request, stop);
        Print($"restored {target.Name}: {BackupSummary.Of(tally, time.GetElapsedTime(began))}");
        return tally;
    }

    private async Task<KeyTally?> RunToMomentAsync(RestoreRequest request, RecoveryPoint point, Func<bool> confirm, CancellationToken stop)
    {
        var server = TemporaryServer ?? throw new BackupException(
            $"{target.Name}: the platform `{target.Platform}` cannot start a temporary server to replay an archive. Restore the moment to "
            + "a deployment on Docker or Kubernetes, and import from there [unsupported-on-platform]");
        var segments = await ChooseArchiveAsync(request.Archive, stop);

        var began = time.GetTimestamp();
        var replay = new ArchiveReplay(segments, server, time) { Progress = View.Progress, Warn = Warn, RequireScratch = RequireScratch };
        using var replayed = await View.WhileAsync($"replaying {segments.Deployment} to {point}", () => replay.RunAsync(point, stop));
        var replayTime = time.GetElapsedTime(began);
        var (backup, moment) = (replayed.Manifest, MomentText.Of(replayed.Manifest.At));
        Print(RestoredData.DescribeMoment(backup, replayed.Furthest, replayed.Base));
        replayed.RequireExact(request.LeavesOut);
        CheckData?.Invoke(RestoredData.Of(backup));
        if (!confirm())
            return null;

        began = time.GetTimestamp();
        var loaded = await LoadAsync(replayed.Store, backup, request, stop);
        var tally = request.Match is null ? loaded with { Expired = loaded.Expired + replayed.Expired } : loaded;
        Print($"restored {target.Name} to {moment}: {BackupSummary.Of(tally, replayTime + time.GetElapsedTime(began))}");
        return tally;
    }

    private async Task<SegmentStore> ChooseArchiveAsync(string? archive, CancellationToken stop)
    {
        if (archive?.Split('/') is not [var otherStack, var other, .. var owner])
            return new(store, stack, target.Name) { Owner = Owner };
        var stored = await new BackupCatalog(store).ListAsync(BackupManifest.PathOf(otherStack, other), stop);
        return new(store, otherStack, other) { Owner = ArchiveOwner.Choose(stored, owner.FirstOrDefault()) };
    }

    private Task<KeyTally> LoadAsync(IBackupStore from, BackupManifest backup, RestoreRequest request, CancellationToken stop)
    {
        Data = RestoredData.Of(backup);
        var restore = new RestoreRun(from, time)
        {
            Converts = request.Convert,
            Match = request.Match,
            LeavesOut = request.LeavesOut,
            Warn = Warn,
            Progress = View.Progress,
        };
        return View.WhileAsync($"restoring {target.Name}", () => restore.RestoreAsync(backup, target, request.Overwrite, report: _ => { }, stop));
    }
}
