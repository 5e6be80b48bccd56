using RedisInfra.Verification;

namespace RedisInfra.Backups.Tests;

/// <summary>A real server's stream is archived, and replayed by a real server. CI runs these tests on Redis 7.0, Redis 8.8 and Valkey 9.1.</summary>
[Collection("deployments")]
[Runs(Needs.Redis)]
public sealed class ArchiveReplayTests(TestDeployments deployments) : IDisposable
{
    private readonly TestArchive _archive = new();

    private SegmentStore Segments => _archive.Segments;

    [Fact]
    public async Task A_lone_primary_returns_to_the_moment_before_a_flush()
    {
        var deployment = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(deployment);
        await data.Database.ExecuteAsync("FLUSHALL");
        await data.Database.StringSetAsync("in-base", 1);
        await _archive.StartAsync(deployment);

        // Replayed by a client, the counter would have expired and begin again.
        await data.Database.ScriptEvaluateAsync("redis.call('SET', 'counter', 5, 'PX', 100) redis.call('INCR', 'counter') redis.call('PERSIST', 'counter')");
        await data.Database.StringSetAsync("large", new byte[3_000_000]);
        Assert.Equal(0, (int)await data.Database.ExecuteAsync("WAIT", 1, 600));
        var expected = await data.AllAsync();
        await data.Database.ExecuteAsync("FLUSHALL");
        await _archive.StopAsync();

        var backups = await Segments.ListBackupsAsync(CancellationToken.None);
        var flush = Assert.Single((await ArchiveListing.ReadAsync(Segments, backups, _archive.Log.Enqueue, CancellationToken.None))!.Flushes);
        using var replayed = await _archive.ReplayAsync(deployment, new(flush.At));
        await new RestoreRun(replayed.Store, TimeProvider.System).RestoreAsync(replayed.Manifest, deployment, empties: false, _ => { }, CancellationToken.None);
        Assert.Equal(expected, await data.AllAsync());
        Assert.Equal(flush.At, replayed.Manifest.At);
        Assert.DoesNotContain(_archive.Log, line => line.Contains("[archive-gap]", StringComparison.Ordinal));
        MessageAssert.Contains("[backup-after-loss]", (await Assert.ThrowsAsync<BackupException>(() => _archive.ReplayAsync(deployment, RecoveryPoint.Latest))).Message);
    }

    [Fact]
    public async Task A_full_spool_closes_the_link_and_the_chain_goes_on_when_the_storage_returns()
    {
        var deployment = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(deployment);
        await data.Database.ExecuteAsync("FLUSHALL");
        await data.Database.StringSetAsync("counter", 0);
        var storage = new SwitchedStorage(Path.Combine(_archive.Folder.Root, "test@archive"));
        await _archive.StartAsync(deployment, spoolBytes: 512 * 1024);

        await storage.FailAsync();
        await Eventually.TrueAsync(async () =>
        {
            await data.Database.StringIncrementAsync("counter");
            return ((string)(await data.Database.ExecuteAsync("INFO", "replication"))!).Contains("connected_slaves:0", StringComparison.Ordinal);
        });
        await storage.RecoverAsync();

        var counter = await data.Database.StringIncrementAsync("counter");
        await _archive.StopAsync();

        using var replayed = await _archive.ReplayAsync(deployment, RecoveryPoint.Latest);
        await new RestoreRun(replayed.Store, TimeProvider.System).RestoreAsync(replayed.Manifest, deployment, empties: true, _ => { }, CancellationToken.None);
        Assert.Equal(counter, (long)await data.Database.StringGetAsync("counter"));
        var stored = SegmentStore.NewestFirst(await Segments.ListFilesAsync(CancellationToken.None));
        Assert.Single(stored, name => name.Previous == SegmentName.ChainStart);
    }

    [Fact]
    public async Task A_command_that_fails_in_the_replay_is_noticed()
    {
        var deployment = await deployments.StandaloneAsync();
        var backup = await new BackupRun("test", _archive.Folder.Store, TimeProvider.System).TakeAsync(deployment, keep: 1, CancellationToken.None);
        using var input = new ReplayInput(backup.Shards[0], Path.Combine(_archive.Folder.Root, "input.aof"));
        await input.DownloadBaseAsync(new(_archive.Folder.Store, backup), CancellationToken.None);
        byte[] stream = [.. RawConnection.Encode(["SET", "text", "a"]), .. RawConnection.Encode(["LPUSH", "text", "b"])];
        var start = backup.Shards[0].Position!.Offset;
        await input.AppendAsync(new(start, []), new MemoryStream(stream), CancellationToken.None);
        input.CutAt(new(default, start + stream.Length));

        await using var output = await ServerOutput.RunAsync(TestArchive.ServerOf(deployment), input.Path, ArchiveReplay.ServerOptions, CancellationToken.None);

        Assert.NotNull(ArchiveReplay.FindFailure(output));
        Assert.NotNull(output.Snapshot);
    }

    public void Dispose() => _archive.Dispose();
}
