using System.Collections.Immutable;
using System.Text;
using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>Taking, listing and pruning backups. A backup is either complete or not listed.</summary>
[Collection("deployments")]
[Runs(Needs.Linux)]
public sealed class BackupTests(TestDeployments deployments) : IDisposable
{
    private readonly TemporaryBackupFolder _folder = new();

    /// <summary>Advances one second on each reading, so that every backup gets its own ID.</summary>
    private readonly FakeTimeProvider _dates = new(DateTimeOffset.UnixEpoch.AddDays(20_000))
    {
        AutoAdvanceAmount = TimeSpan.FromSeconds(1),
    };

    [Fact, Runs(Needs.Redis)]
    public async Task Only_the_newest_backups_are_kept_and_failed_backups_leave_no_files()
    {
        var source = await deployments.StandaloneAsync();
        await using (var data = await Data.OfAsync(source))
            await data.WriteAsync(20_000);
        for (var i = 0; i < 3; i++)
            await TakeAsync(source, _folder.Store);

        var broken = await Assert.ThrowsAsync<BackupException>(() => TakeAsync(source, new BreakingStore(_folder.Store, after: 70_000)));
        Assert.Contains("the connection broke", broken.Message, StringComparison.Ordinal);
        var left = Directory.CreateDirectory(Path.Combine(_folder.Root, "test", source.Name, "20200101-000000")).FullName;
        await File.WriteAllTextAsync(Path.Combine(left, "shard-0.rdb.partial"), "what a killed run leaves");

        var newest = await TakeAsync(source, _folder.Store);
        var backups = await new BackupCatalog(_folder.Store).ListAsync("test/", CancellationToken.None);
        Assert.Equal(2, backups.Length);
        Assert.Equal(newest.Id, backups[0].Id);
        Assert.Equal(4, _folder.Files.Count());
        Assert.All(_folder.Files, file => Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file)));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Empty_backups_do_not_prune_backups_with_keys_and_are_not_restored_by_default()
    {
        var source = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(source);
        await data.EmptyAsync();
        await data.WriteAsync(10);
        var older = await TakeAsync(source, _folder.Store);
        var newer = await TakeAsync(source, _folder.Store);
        await data.EmptyAsync();
        for (var i = 0; i < 3; i++)
            await TakeAsync(source, _folder.Store);

        var catalog = new BackupCatalog(_folder.Store);
        Assert.Equal([0, 0, 10, 10], (await catalog.ListAsync("test/", CancellationToken.None)).Select(b => b.Keys));
        Assert.Equal(newer.Id, (await catalog.FindAsync("test", source.Name, name: null, CancellationToken.None)).Id);

        await data.WriteAsync(1);
        await TakeAsync(source, _folder.Store);
        Assert.DoesNotContain(older.Id, (await catalog.ListAsync("test/", CancellationToken.None)).Select(b => b.Id));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task The_last_backup_before_a_data_loss_is_kept_for_a_month()
    {
        var source = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(source);
        foreach (var keys in (int[])[100, 110, 10, 10, 10])
        {
            await data.EmptyAsync();
            await data.WriteAsync(keys);
            await TakeAsync(source, _folder.Store);
        }

        Assert.Equal([10, 10, 110], await KeysAsync());
        _dates.Advance(TimeSpan.FromDays(31));
        await TakeAsync(source, _folder.Store);
        Assert.Equal([10, 10], await KeysAsync());

        async Task<IEnumerable<long?>> KeysAsync() => (await new BackupCatalog(_folder.Store).ListAsync("test/", CancellationToken.None)).Select(b => b.Keys);
    }

    [Fact]
    public async Task The_last_backup_before_one_shard_lost_its_data_is_kept_for_a_month()
    {
        BackupManifest Of(int day, long first, long second) => new()
        {
            Stack = "test",
            Deployment = "events",
            Id = BackupManifest.IdOf(DateTimeOffset.UnixEpoch.AddDays(20_000 + day)),
            At = DateTimeOffset.UnixEpoch.AddDays(20_000 + day),
            Topology = "cluster",
            Server = "8.8.3",
            Memory = 0,
            Shards = [Shard("0-8191", first), Shard("8192-16383", second)],
        };
        BackupFile Shard(string slots, long keys) => new()
        {
            Name = $"{slots}.rdb",
            Node = "events",
            Slots = slots,
            Bytes = 0,
            Sha256 = "",
            Format = 9,
            Databases = keys == 0 ? ImmutableSortedDictionary<int, long>.Empty : ImmutableSortedDictionary<int, long>.Empty.Add(0, keys),
        };
        async Task<IEnumerable<long?>> KeptAsync(BackupManifest taken)
        {
            var catalog = new BackupCatalog(_folder.Store);
            await _folder.Store.WriteAsync($"{taken.Path}/{BackupManifest.FileName}", new MemoryStream(Encoding.UTF8.GetBytes(taken.ToJson())), CancellationToken.None);
            await catalog.PruneAsync(taken, keep: 2, CancellationToken.None);
            return (await catalog.ListAsync("test/", CancellationToken.None)).Select(b => b.Keys);
        }

        foreach (var day in Enumerable.Range(0, 3))
            await KeptAsync(Of(day, 100 + day, 100));
        foreach (var day in Enumerable.Range(3, 5))
            await KeptAsync(Of(day, 110, 0));
        Assert.Equal([110, 110, 202], await KeptAsync(Of(8, 110, 0)));
        Assert.Equal([110, 110], await KeptAsync(Of(40, 110, 0)));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_backup_succeeds_while_a_replica_is_down()
    {
        var source = await deployments.SentinelAsync();
        await using var data = await Data.OfAsync(source);
        await data.EmptyAsync();
        await data.WriteAsync(10);
        var replica = source.DataNodes.Single(n => n.Port != data.PrimaryPort).Control!;
        await RealDeployment.ShAsync(replica.Crash);
        try
        {
            Assert.Equal(10, (await TakeAsync(source, _folder.Store)).Keys);
        }
        finally
        {
            await RealDeployment.ShAsync(replica.Restart);
        }
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_damaged_manifest_is_reported_and_the_other_backups_are_still_listed()
    {
        var source = await deployments.StandaloneAsync();
        var older = await TakeAsync(source, _folder.Store);
        var newest = await TakeAsync(source, _folder.Store);
        await File.WriteAllTextAsync(Path.Combine(_folder.Root, newest.Path, "manifest.json"), "{");

        var warnings = new List<string>();
        var catalog = new BackupCatalog(_folder.Store, warnings.Add);
        Assert.Equal(older.Id, Assert.Single(await catalog.ListAsync("test/", CancellationToken.None)).Id);
        Assert.Equal(older.Id, (await catalog.FindAsync("test", source.Name, name: null, CancellationToken.None)).Id);
        Assert.Equal(older.Id, (await catalog.FindAsync("test", source.Name, older.Id, CancellationToken.None)).Id);
        await Assert.ThrowsAsync<BackupException>(() => catalog.FindAsync("test", source.Name, newest.Id, CancellationToken.None));
        Assert.Equal(3, warnings.Count);
        Assert.All(warnings, warning => MessageAssert.Contains($"{newest.Path}/manifest.json ... [backup-damaged]", warning));

        // An unreadable manifest may belong to an intact backup, so an older backup must not be returned as the newest.
        File.Delete(Path.Combine(_folder.Root, newest.Path, "manifest.json"));
        File.CreateSymbolicLink(Path.Combine(_folder.Root, newest.Path, "manifest.json"), "a-volume-that-is-not-mounted");
        await Assert.ThrowsAsync<BackupException>(() => catalog.FindAsync("test", source.Name, name: null, CancellationToken.None));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Concurrent_backups_do_not_delete_each_other()
    {
        var source = await deployments.StandaloneAsync();
        var store = new ManifestBarrierStore(_folder.Store);

        var both = await Task.WhenAll(Enumerable.Range(0, 2).Select(_ => RunOn(store).TakeAsync(source, keep: 1, CancellationToken.None)));

        var left = Assert.Single(await new BackupCatalog(_folder.Store).ListAsync("test/", CancellationToken.None));
        Assert.Equal(both.Max(b => b.At), left.At);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_backup_has_every_write_that_was_acknowledged_before_it_began()
    {
        var source = await deployments.SentinelAsync();
        await using var data = await Data.OfAsync(source);
        await data.EmptyAsync();
        using var stop = new CancellationTokenSource();
        var written = 0;
        var writing = Task.Run(async () =>
        {
            while (!stop.IsCancellationRequested)
            {
                await data.Database.StringSetAsync($"key-{written}", "value");
                Interlocked.Increment(ref written);
            }
        });
        for (var i = 0; i < 5; i++)
        {
            var before = Volatile.Read(ref written);
            var backup = await TakeAsync(source, _folder.Store);
            Assert.InRange(backup.Keys!.Value, before, Volatile.Read(ref written) + 1);
        }

        await stop.CancelAsync();
        await writing;
    }

    public void Dispose() => _folder.Dispose();

    private Task<BackupManifest> TakeAsync(RunningDeployment deployment, IBackupStore store) =>
        RunOn(store).TakeAsync(deployment, keep: 2, CancellationToken.None);

    private BackupRun RunOn(IBackupStore store) => new("test", store, new PartlyFakeTime { Now = _dates.GetUtcNow });
}
