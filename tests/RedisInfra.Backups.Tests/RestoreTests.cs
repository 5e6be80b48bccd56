using System.Security.Cryptography;
using System.Text;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups.Tests;

/// <summary>A restore brings a backup's data back on any topology, or is refused without changing the deployment.</summary>
[Collection("deployments")]
public sealed class RestoreTests(TestDeployments deployments) : IDisposable
{
    private readonly TemporaryBackupFolder _folder = new();

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Every_data_type_is_restored_unchanged_on_every_topology()
    {
        var source = await FilledAsync(await deployments.StandaloneAsync(), data => data.WriteEveryKindAsync());
        var backup = await TakeAsync(source);
        await using var before = await Data.OfAsync(source);
        var expected = await before.AllAsync();
        Assert.Equal(expected.Count, backup.Keys);

        foreach (var target in new[] { await deployments.ClusterAsync(), await deployments.SentinelAsync() })
        {
            await using var after = await Data.OfAsync(target);
            await after.EmptyAsync();
            var tally = await RestoreAsync(backup, target);
            Assert.Equal(expected.Count, tally.Written);
            Assert.Equal(expected, await after.AllAsync());
        }
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_value_above_the_bulk_limit_is_restored_and_the_limit_is_reset()
    {
        var source = await FilledAsync(await deployments.StandaloneAsync(), async data =>
        {
            foreach (var part in Enumerable.Range(0, 30))
                await data.Database.ListRightPushAsync("list", Convert.ToHexString(RandomNumberGenerator.GetBytes(50_000)));
        });
        var backup = await TakeAsync(source);
        var target = await FilledAsync(await deployments.SentinelAsync(), data => ConfigAsync(data, "SET", "proto-max-bulk-len", "1048576"));
        await using var data = await Data.OfAsync(target);

        await RestoreAsync(backup, target);

        Assert.Equal(30, await data.Database.ListLengthAsync("list"));
        Assert.Equal("1048576", (string?)(await ConfigAsync(data, "GET", "proto-max-bulk-len"))[1]);
        await ConfigAsync(data, "SET", "proto-max-bulk-len", "536870912");
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_cluster_backup_is_restored_to_a_standalone_server()
    {
        var source = await FilledAsync(await deployments.ClusterAsync(), data => data.WriteAsync(5000));
        var backup = await TakeAsync(source);
        Assert.Equal(["0", "5461", "10922"], backup.Shards.Select(s => s.Slots!.Split('-')[0]));
        Assert.All(backup.Shards, shard => Assert.EndsWith("-1", shard.Node, StringComparison.Ordinal)); // the replica of each

        var target = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(target);
        await data.EmptyAsync();
        await RestoreAsync(backup, target);
        Assert.Equal(5000, await data.CountAsync());
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Existing_keys_are_deleted_only_with_overwrite()
    {
        var source = await FilledAsync(await deployments.StandaloneAsync(), data => data.WriteAsync(10));
        var backup = await TakeAsync(source);
        var target = await FilledAsync(await deployments.SentinelAsync(), data => data.WriteAsync(100));
        await using var data = await Data.OfAsync(target);

        var refused = await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, target));
        Assert.Contains("holds 100 keys; add --overwrite", refused.Message, StringComparison.Ordinal);
        Assert.Equal(100, await data.CountAsync());

        await RestoreAsync(backup, target, empties: true);
        Assert.Equal(10, await data.CountAsync());
    }

    [Fact, Runs(Needs.Redis)]
    public async Task An_empty_backup_does_not_overwrite_existing_keys()
    {
        var backup = await TakeAsync(await FilledAsync(await deployments.StandaloneAsync(), _ => Task.CompletedTask));
        var target = await FilledAsync(await deployments.SentinelAsync(), data => data.WriteAsync(100));

        var refused = await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, target, empties: true));

        MessageAssert.Contains($"100 ... {backup.Path} ... [source-empty]", refused.Message);
        await using var data = await Data.OfAsync(target);
        Assert.Equal(100, await data.CountAsync());
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_damaged_backup_is_refused_before_any_key_changes()
    {
        var source = await FilledAsync(await deployments.StandaloneAsync(), data => data.WriteAsync(1000));
        var backup = await TakeAsync(source);
        var file = Path.Combine(_folder.Root, backup.Path, backup.Shards[0].Name);
        var bytes = await File.ReadAllBytesAsync(file);
        bytes[bytes.Length / 2] ^= 1;
        await File.WriteAllBytesAsync(file, bytes);

        var refused = await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, source, empties: true));

        Assert.Contains("[backup-damaged]", refused.Message, StringComparison.Ordinal);
        await using var data = await Data.OfAsync(source);
        Assert.Equal(1000, await data.CountAsync());
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_read_failure_names_the_store_and_the_backup()
    {
        var source = await FilledAsync(await deployments.StandaloneAsync(), data => data.WriteAsync(1000));
        var backup = await TakeAsync(source);

        var failed = await Assert.ThrowsAsync<BackupException>(() => new RestoreRun(new BreakingStore(_folder.Store, after: 1000), TimeProvider.System)
            .RestoreAsync(backup, source, empties: true, _ => { }, CancellationToken.None));

        MessageAssert.Contains($"{_folder.Root}/{backup.Path} ... the connection broke ... [backup-unreadable]", failed.Message);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task An_interrupted_restore_resumes_when_it_is_run_again()
    {
        var source = await FilledAsync(await deployments.StandaloneAsync(), data => data.WriteAsync(20_000));
        var backup = await TakeAsync(source);
        var target = await FilledAsync(await deployments.ClusterAsync(), _ => Task.CompletedTask);
        await using var data = await Data.OfAsync(target);
        using var interruption = new CancellationTokenSource();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => new RestoreRun(_folder.Store, TimeProvider.System)
            .RestoreAsync(backup, target, empties: false, _ => interruption.Cancel(), interruption.Token));
        Assert.InRange(await data.CountAsync(), 1, 20_000);

        await data.Database.StringSetAsync("key-7", "newer");
        await RestoreAsync(backup, target);
        Assert.Equal(20_000, await data.CountAsync());
        Assert.Equal("newer", await data.Database.StringGetAsync("key-7"));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_backup_with_keys_outside_database_0_is_refused_for_a_cluster()
    {
        var source = await FilledAsync(await deployments.StandaloneAsync(), async data => await data.Database.Multiplexer.GetDatabase(3).StringSetAsync("key", "value"));
        var (backup, cluster) = (await TakeAsync(source), await deployments.ClusterAsync());
        foreach (var match in new[] { null, "*" })
        {
            var refused = await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, cluster, match: match));
            MessageAssert.Contains("3 ... [cluster-databases]", refused.Message);
        }
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_partial_restore_changes_only_matching_keys_and_replaces_them_only_with_overwrite()
    {
        foreach (var deployment in new[] { await deployments.StandaloneAsync(), await deployments.ClusterAsync() })
        {
            var backup = await TakeAsync(await FilledAsync(deployment, data => data.WriteAsync(100)));
            await using var data = await Data.OfAsync(deployment);
            await data.EmptyAsync();
            await data.LoadLibraryAsync("newer");
            var libraries = await data.LibrariesAsync();
            string[] newer = ["key-10", "key-1x", "key-20"];
            await Task.WhenAll(newer.Select(key => data.Database.StringSetAsync(key, "new")));
            async Task<string> ValuesAsync() => string.Join(' ', await Task.WhenAll(newer.Select(key => data.Database.StringGetAsync(key))));

            var tally = await RestoreAsync(backup, deployment, match: "key-1?");
            Assert.Equal((9, 1, 12, "new new new"), (tally.Written, tally.Kept, await data.CountAsync(), await ValuesAsync()));

            tally = await RestoreAsync(backup, deployment, empties: true, match: "key-1?");
            Assert.Equal((10, 0, 12, "value-10 new new"), (tally.Written, tally.Kept, await data.CountAsync(), await ValuesAsync()));
            Assert.Equal(libraries, await data.LibrariesAsync());

            MessageAssert.Contains("[no-key-matches]", (await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, deployment, match: "x*"))).Message);
            MessageAssert.Contains("[invalid-match]", (await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, deployment, match: "[a"))).Message);
        }
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_pattern_matches_the_same_keys_as_on_the_server()
    {
        string[] keys = ["a", "ab", "abab", "b", "a*", "a[b]", "A", "é", @"a\", "c-", "cart:1:x"];
        await using var data = await Data.OfAsync(await deployments.StandaloneAsync());
        await data.EmptyAsync();
        await Task.WhenAll(keys.Select(key => data.Database.StringSetAsync(key, "")));

        foreach (var pattern in new[] { "*", "a**", "*ab", "?", "??", "[a-b]*", "[b-a]", "[^a]*", @"a\*", @"a\[b]", @"a\", @"c[\-]", "*:*:?", "é", "[]" })
        {
            var expected = (string[])(await data.Database.ExecuteAsync("KEYS", pattern))!;
            Assert.Equal(keys.Intersect(expected), keys.Where(key => new KeyPattern(pattern).Matches(Encoding.UTF8.GetBytes(key))));
        }
    }

    [Fact, Runs(Needs.Redis)]
    public async Task An_interrupted_restore_says_so_and_is_a_problem_until_it_is_finished()
    {
        var deployment = await FilledAsync(await deployments.ClusterAsync(), data => data.WriteAsync(7000));
        var backup = await TakeAsync(deployment);
        async Task<int> ReportsAsync() => (await new Verifier(TimeProvider.System).StatusAsync(deployment)).Problems
            .Count(problem => MessageAssert.Has($"{backup.Path} ... [restore-unfinished]", problem));
        using var stop = new CancellationTokenSource();

        var interrupted = await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => new RestoreRun(_folder.Store, TimeProvider.System).RestoreAsync(backup, deployment, empties: true, _ => stop.Cancel(), stop.Token));

        MessageAssert.Contains("partly loaded ... [interrupted]", interrupted.Message);
        Assert.Equal(1, await ReportsAsync());
        MessageAssert.Contains("[restore-unfinished]", (await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, deployment, match: "key-1"))).Message);
        await RestoreAsync(backup, deployment, empties: true);
        Assert.Equal(0, await ReportsAsync());
    }

    [Fact, Runs(Needs.Redis)]
    public async Task The_drill_fails_if_the_newest_stored_backup_is_missing_or_damaged()
    {
        var deployment = await FilledAsync(await deployments.StandaloneAsync(), data => data.WriteAsync(10));
        var drill = new RestoreDrill(TimeProvider.System) { Stored = (_folder.Store, "test"), TemporaryServer = (_, _, _, _) => throw new InvalidOperationException() };
        Assert.Equal(VerificationStatus.Failed, (await drill.RunAsync(deployment, CancellationToken.None)).Status);

        await TakeAsync(deployment);
        var newest = await TakeAsync(deployment);
        foreach (var file in new[] { "shard-0.rdb", "manifest.json" })
        {
            await File.AppendAllTextAsync(Path.Combine(_folder.Root, newest.Path, file), "x");
            MessageAssert.Contains($"{file} ... [backup-damaged]", (await drill.RunAsync(deployment, CancellationToken.None)).Detail);
        }
    }

    [Fact, Runs(Needs.Redis)]
    public async Task The_drill_fails_if_the_temporary_server_never_answers()
    {
        var deployment = await FilledAsync(await deployments.StandaloneAsync(), data => data.WriteAsync(10));
        await TakeAsync(deployment);
        var expiredTimers = new PartlyFakeTime { OnTimer = _ => TimeSpan.Zero };
        var drill = new RestoreDrill(expiredTimers) { Stored = (_folder.Store, "test") };
        using var giveUp = new CancellationTokenSource(TimeSpan.FromMinutes(1));

        var result = await drill.RunAsync(deployment with { Rehearsal = "tail -f /dev/null" }, giveUp.Token);

        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Contains("can't be loaded ... 30 minutes", result.Detail);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_backup_after_a_loss_warns_and_fails_the_drill()
    {
        var deployment = await deployments.StandaloneAsync();
        await TakeAsync(await FilledAsync(deployment, data => data.WriteAsync(10)));
        await FilledAsync(deployment, data => data.WriteAsync(1));
        var warnings = new List<string>();
        await new BackupRun("test", _folder.Store, TimeProvider.System) { Warn = warnings.Add }.TakeAsync(deployment, keep: 7, CancellationToken.None);
        var drill = new RestoreDrill(TimeProvider.System)
        {
            Stored = (_folder.Store, "test"),
            TemporaryServer = (_, _, output, _) =>
            {
                output.Write("rdb_last_load_keys_loaded:1"u8);
                return Task.FromResult<string?>(null);
            },
        };

        var result = await drill.RunAsync(deployment, CancellationToken.None);

        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Contains("[backup-after-loss]", result.Detail);
        MessageAssert.Contains("[backup-after-loss]", warnings[^1]);
    }

    public void Dispose() => _folder.Dispose();

    private static async Task<RedisResult> ConfigAsync(Data data, params object[] words) => await data.Database.ExecuteAsync("CONFIG", words);

    private Task<BackupManifest> TakeAsync(RunningDeployment deployment) =>
        new BackupRun("test", _folder.Store, TimeProvider.System).TakeAsync(deployment, keep: 7, CancellationToken.None);

    private Task<KeyTally> RestoreAsync(BackupManifest backup, RunningDeployment deployment, bool empties = false, string? match = null) =>
        new RestoreRun(_folder.Store, TimeProvider.System) { Match = match }.RestoreAsync(backup, deployment, empties, _ => { }, CancellationToken.None);

    private static async Task<RunningDeployment> FilledAsync(RunningDeployment deployment, Func<Data, Task> fill)
    {
        await using var data = await Data.OfAsync(deployment);
        await data.EmptyAsync();
        await fill(data);
        return deployment;
    }
}
