using System.Globalization;
using System.Text;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Takes backups: a snapshot of each shard, streamed from a replica where there is one. A managed service is read key by key.</summary>
/// <param name="stack">The stack's name, which is the first part of each backup's path.</param>
/// <param name="alone">
/// True if no other backup of this stack can be running. Files left by interrupted runs are then deleted at once instead of after six hours.
/// </param>
internal sealed class BackupRun(string stack, IBackupStore store, TimeProvider time, bool alone = false)
{
    /// <summary>An unfinished backup that is older than this is assumed to have been interrupted.</summary>
    internal static TimeSpan LongestBackup { get; } = TimeSpan.FromHours(6);

    /// <summary>The limit on concurrent snapshots. Each snapshot forks a server, which costs memory.</summary>
    private const int MaxConcurrentSnapshots = 4;

    /// <summary>Each upload to S3 has a buffer of 32 MiB, and the archiver's pod also needs memory for the streams.</summary>
    private const int MaxConcurrentBaseSnapshots = 2;

    /// <summary>Receives a line with the current phase and how far it has come, a few times a second and on any thread.</summary>
    public Action<string>? Progress { get; init; }

    /// <summary>Called if the backup follows a large loss of keys, or if a node's memory cannot be watched.</summary>
    public Action<string>? Warn { get; init; }

    /// <inheritdoc cref="BackupManifest.IsBase"/>
    internal bool IsBase { get; init; }

    /// <summary>Named in each backup. Without one, only backups that name no owner are deleted.</summary>
    internal BackupOwner? Owner { get; init; }

    private BackupCatalog Catalog => new(store, Warn) { Owner = Owner };

    /// <param name="keep">How many backups of the deployment to keep, including this one; null keeps all.</param>
    /// <exception cref="BackupException">The backup failed. Existing backups are unchanged.</exception>
    public async Task<BackupManifest> TakeAsync(RunningDeployment deployment, int? keep, CancellationToken stop)
    {
        if (!deployment.ReachableFromHere)
            throw new BackupException($"{deployment.Name}: its pods can't be reached from here; set `backup.schedule` to take backups with a CronJob inside the cluster");
        // The archiver deletes files separately, because immutable storage refuses that.
        if (!IsBase)
            await Catalog.DeleteInterruptedAsync(stack, deployment.Name, time.GetUtcNow(), alone, stop);
        using var nodes = new RedisNodes(deployment, time);
        try
        {
            var backup = deployment.Service is null ? await CopyAsync(deployment, nodes, stop) : await CopyServiceAsync(deployment, stop);
            Progress?.Invoke("writing the manifest and pruning old backups");
            var storedFiles = await store.ListAsync($"{backup.Path}/", stop);
            var expectedFiles = backup.Shards.Select(s => $"{backup.Path}/{s.Name}");
            if (expectedFiles.Except(storedFiles, StringComparer.Ordinal).Any())
                throw new BackupException($"{deployment.Name}: files just written to {store.Address}/{backup.Path} were deleted; check whether another run uses the same location");
            var manifest = new MemoryStream(Encoding.UTF8.GetBytes(backup.ToJson()));
            await store.WriteAsync($"{backup.Path}/{BackupManifest.FileName}", manifest, stop);
            await Catalog.DeleteClaimAsync(backup, stop);
            if (keep is { } kept)
                await Catalog.PruneAsync(backup, kept, stop);
            if (Warn is not null)
                await WarnOfOtherBackupsAsync(backup, Warn, stop);
            return backup;
        }
        catch (OperationCanceledException e) when (stop.IsCancellationRequested)
        {
            throw new InterruptedException($"{deployment.Name}: an incomplete backup is never listed, and a later backup deletes its files. Run the same command again", e);
        }
        catch (Exception e) when ((e is RedisNodeException or IOException or InvalidDataException or ObjectDisposedException) && !stop.IsCancellationRequested)
        {
            throw new BackupException($"{deployment.Name}: {e.Message}", e);
        }
    }

    private async Task WarnOfOtherBackupsAsync(BackupManifest taken, Action<string> warn, CancellationToken stop)
    {
        try
        {
            var catalog = new BackupCatalog(store) { Owner = Owner };
            var ownership = await catalog.ReadOwnershipAsync(BackupManifest.PathOf(taken.Stack, taken.Deployment), stop);
            foreach (var warning in new[] { BackupVerdict.Of(ownership.Usable).Loss, ownership.Sharing }.OfType<string>())
                warn($"{taken.Deployment}: {warning}");
        }
        catch (BackupException e)
        {
            warn($"{taken.Deployment}: the backup was not compared with earlier ones: {e.Message} [backup-state-unknown]");
        }
    }

    private BackupManifest EmptyManifest(RunningDeployment deployment, DateTimeOffset began) => new()
    {
        Stack = stack,
        Deployment = deployment.Name,
        Id = BackupManifest.IdOf(began),
        At = began,
        Topology = deployment.Topology,
        Server = "",
        Memory = 0,
        Shards = [],
        IsBase = IsBase,
        Owner = Owner,
    };

    private async Task<BackupManifest> BeginAsync(RunningDeployment deployment, DateTimeOffset began, CancellationToken stop)
    {
        var stored = await Catalog.ListReadableAsync(BackupManifest.PathOf(stack, deployment.Name), stop);
        var backup = EmptyManifest(deployment, began) with { SortsAt = BackupClock.After(stored, began) };
        await Catalog.ClaimAsync(backup, stop);
        return backup;
    }

    private async Task<BackupManifest> CopyServiceAsync(RunningDeployment deployment, CancellationToken stop)
    {
        var backup = await BeginAsync(deployment, time.GetUtcNow(), stop);
        var (file, facts) = await new ServiceCopy(deployment, store, Progress, time).TakeAsync(backup.Path, "shard-0.rdb", stop);
        return backup with { Server = facts.Server!.Number.ToString(), Memory = facts.Memory, Shards = [file] };
    }

    private async Task<BackupManifest> CopyAsync(RunningDeployment deployment, RedisNodes nodes, CancellationToken stop)
    {
        var began = time.GetUtcNow();
        var finder = new BackupShardFinder(nodes);
        deployment = await finder.WithoutUnreachableNodesAsync(deployment);
        var shards = await finder.FindAsync(deployment);
        var primaries = await Task.WhenAll(shards.Select(async s => InfoReply.Parse(await nodes.TextAsync(s.Primary, Login.Operator, "INFO"))));
        var backup = await BeginAsync(deployment, began, stop) with
        {
            Server = primaries[0]["redis_version"],
            Memory = primaries.Sum(ServerMemory.OfData),
            MaxMemory = primaries.All(info => info.Number("maxmemory") > 0) ? primaries.Sum(info => info.Number("maxmemory")) : null,
        };
        Progress?.Invoke("waiting for a snapshot to begin");
        var copied = ShardCopy.CreateCounter(Progress, time);
        var copy = new ShardCopy(deployment, nodes, store, copied, time) { Warn = Warn };
        var files = new BackupFile[shards.Length];
        var concurrency = IsBase ? MaxConcurrentBaseSnapshots : MaxConcurrentSnapshots;
        var options = new ParallelOptions { MaxDegreeOfParallelism = concurrency, CancellationToken = stop };
        await Parallel.ForEachAsync(shards.Index(), options, async (shard, token) =>
        {
            var name = string.Create(CultureInfo.InvariantCulture, $"shard-{shard.Index}.rdb");
            files[shard.Index] = await copy.TakeAsync(shard.Item, backup.Path, name, token);
        });

        // If a slot moved from a shard that was not copied yet to a shard that was, its keys are in neither snapshot.
        var slotsAfter = (await finder.FindAsync(deployment)).Select(s => string.Join(' ', s.Slots));
        var slotsBefore = shards.Select(s => string.Join(' ', s.Slots));
        if (!slotsAfter.SequenceEqual(slotsBefore, StringComparer.Ordinal))
            throw new BackupException($"{deployment.Name}: slots moved during the backup, so keys may be missing; take the backup again after resharding has finished");
        return backup with { Shards = [.. files] };
    }
}
