using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Tests that a backup can be restored: takes or downloads one, loads it into a temporary server, counts the keys, and discards both.</summary>
internal sealed class RestoreDrill(TimeProvider time)
{
    /// <summary>Replaces <see cref="RunningDeployment.Rehearsal"/> on a platform that has no such shell command.</summary>
    internal TemporaryServer? TemporaryServer { get; init; }

    /// <summary>Where to find the newest stored backup, which is then tested instead of a fresh one.</summary>
    internal (IBackupStore Store, string Stack)? Stored { get; init; }

    /// <summary>Keeps another deployment's stored backups from passing the drill.</summary>
    internal BackupOwner? Owner { get; init; }

    /// <summary>The state of the schedule that takes the stored backups, if there is one.</summary>
    internal BackupSchedule? Schedule { get; init; }

    /// <summary>Whether the stored backups have an archive, which is then replayed to its end.</summary>
    internal bool IsContinuous { get; init; }

    /// <summary>Runs the drill. The nodes keep serving, so there is no gap to measure.</summary>
    public async Task<DrillResult> RunAsync(RunningDeployment deployment, CancellationToken stop)
    {
        if ((TemporaryServer ?? ShellTemporaryServer.Of(deployment, time)) is not { } server)
            return Result(VerificationStatus.NotApplicable, "this platform cannot start a temporary server for a test restore");
        var directory = Directory.CreateTempSubdirectory("redisinfra-restore-").FullName;
        try
        {
            if (IsContinuous && Stored is var (archive, archivedStack))
                return await ReplayAsync(deployment, new(archive, archivedStack, deployment.Name) { Owner = Owner }, server, stop);
            var began = time.GetTimestamp();
            var copy = new DirectoryStore(directory);
            var backup = Stored is var (store, stack)
                ? await DownloadNewestAsync(store, BackupManifest.PathOf(stack, deployment.Name), copy, stop)
                : await new BackupRun("drill", copy, time).TakeAsync(deployment, keep: 1, stop);
            var taken = time.GetElapsedTime(began);
            foreach (var shard in backup.Shards)
            {
                await using var output = await ServerOutput.RunAsync(server, Path.Combine(directory, backup.Path, shard.Name), [], stop);
                CheckLoad(output, shard);
            }

            if (await JudgeStoredAsync(deployment, stop) is { Problems: [_, ..] problems })
                return Result(VerificationStatus.Failed, $"the newest backup loads, but {string.Join("; ", problems)}");
            var origin = Stored is null ? "backed up" : $"read from the backup {backup.Id}";
            return Result(VerificationStatus.Passed, string.Create(CultureInfo.InvariantCulture,
                $"{backup.Keys:#,0} keys in {backup.Bytes / 1e6:0.0} MB were {origin} in {taken.TotalSeconds:0.0} s, and all were restored to a temporary server {time.GetElapsedTime(began).TotalSeconds:0.0} s after the start"));
        }
        catch (BackupException e)
        {
            return Result(VerificationStatus.Failed, e.Message);
        }
        finally
        {
            Directory.Delete(directory, recursive: true);
        }
    }

    /// <summary>Runs the drill with a fresh backup, as an update does.</summary>
    internal static Task<DrillResult> RunFreshAsync(
        RunningDeployment deployment, TemporaryServer? server, TimeProvider time, CancellationToken stop) =>
        new RestoreDrill(time) { TemporaryServer = server }.RunAsync(deployment, stop);

    private async Task<DrillResult> ReplayAsync(RunningDeployment deployment, SegmentStore segments, TemporaryServer server, CancellationToken stop)
    {
        var (began, now) = (time.GetTimestamp(), time.GetUtcNow());
        using var replayed = await new ArchiveReplay(segments, server, time).RunAsync(RecoveryPoint.Latest, stop);
        var elapsed = time.GetElapsedTime(began);
        var lag = ArchiveLag.Of(replayed.Manifest.At, now);
        string?[] findings = [lag.Problem, .. (await JudgeStoredAsync(deployment, stop))!.Problems];
        if (findings.OfType<string>().ToList() is [_, ..] problems)
            return Result(VerificationStatus.Failed, $"the archive replays, but {string.Join("; ", problems)}");
        var summary = string.Create(
            CultureInfo.InvariantCulture,
            $"{replayed.Manifest.Keys:#,0} keys were recovered on a temporary server in {elapsed.TotalSeconds:0.0} s, "
            + $"from the backup {replayed.Base.Id} and the archive. The last {lag.Lag!.Value.TotalSeconds:0.0} s of writes would have been lost");
        return Result(VerificationStatus.Passed, string.Join(". ", replayed.Doubts.Prepend(summary)));
    }

    private async Task<BackupVerdict?> JudgeStoredAsync(RunningDeployment deployment, CancellationToken stop)
    {
        if (Stored is not var (store, stack))
            return null;
        var ownership = await new BackupCatalog(store) { Owner = Owner }.ReadOwnershipAsync(BackupManifest.PathOf(stack, deployment.Name), stop);
        return BackupVerdict.Of(ownership.Usable, Schedule, time.GetUtcNow());
    }

    private async Task<BackupManifest> DownloadNewestAsync(IBackupStore store, string path, DirectoryStore copy, CancellationToken stop)
    {
        var backup = await new BackupCatalog(store) { Owner = Owner }.ReadNewestAsync(path, stop);
        await new BackupSource(store, backup).VerifyAsync(stop);
        // The copy gets names of its own, so that a manifest cannot choose a path on this machine.
        var local = backup with { Stack = "drill", Deployment = "stored", Id = BackupManifest.IdOf(backup.At), Shards = [.. backup.Shards.Select(s => s with { Name = s.Sha256 })] };
        foreach (var (from, to) in backup.Shards.Zip(local.Shards).DistinctBy(pair => pair.Second.Name, StringComparer.Ordinal))
        {
            await using var file = await store.ReadAsync($"{backup.Path}/{from.Name}", stop);
            await copy.WriteAsync($"{local.Path}/{to.Name}", file, stop);
        }

        return local;
    }

    /// <exception cref="BackupException">The server could not load the snapshot, or loaded a different number of keys.</exception>
    private static void CheckLoad(ServerOutput result, BackupFile shard)
    {
        if (result.Failure is not null)
            throw new BackupException($"the backup of {shard.Node} can't be loaded: {result.Failure}");
        if (shard.Databases is null)
            return;

        var info = result.Info;
        var expected = shard.Databases.Values.Sum();
        var loaded = (info.Number("rdb_last_load_keys_loaded") ?? 0) + (info.Number("rdb_last_load_keys_expired") ?? 0);
        if (loaded != expected)
            throw new BackupException(string.Create(CultureInfo.InvariantCulture, $"the backup of {shard.Node} has {expected} keys, but {loaded} were loaded"));
    }

    internal static DrillResult Result(VerificationStatus status, string detail) =>
        new() { Name = WireName.Of(DrillKind.Restore), Status = status, Detail = detail };
}
