using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Operations.Tests;

/// <summary>Status, import, backup and restore work through the endpoint of a managed service.</summary>
[Runs(Needs.Isolation)]
public sealed class ManagedServiceTests : IDisposable
{
    private const int KeyCount = 108;

    private static readonly TimeProvider s_time = TimeProvider.System;

    private readonly string _directory = Directory.CreateTempSubdirectory("redisinfra-backups-").FullName;

    private IBackupStore Store => BackupStores.Open(new() { Directory = _directory });

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(ServiceKind.Cache, ServiceKind.Managed)]
    [InlineData(ServiceKind.ClusteredCache, ServiceKind.ClusteredManaged)]
    [ThoroughData(ServiceKind.Managed, ServiceKind.Cache)]
    [ThoroughData(ServiceKind.ClusteredManaged, ServiceKind.ClusteredCache)]
    public async Task Keys_move_from_one_service_to_another_by_import_and_by_backup(ServiceKind from, ServiceKind to)
    {
        var starting = LocalService.StartAsync(to);
        await using var source = await LocalService.StartAsync(from);
        await using var target = await starting;
        await WriteAsync(source.Keys);
        var expected = await ReadAsync(source.Keys);

        var tally = await new ImportRun(target.Deployment, s_time) { Converts = true }.FromServerAsync(source.AsSource, empties: false, _ => { }, CancellationToken.None);

        Assert.Equal(new KeyTally(KeyCount, Expiring: 1), tally);
        Assert.Equal(expected, await ReadAsync(target.Keys));
        var status = await StatusAsync(target.Deployment);
        Assert.Empty(status.Problems);
        Assert.Equal(("Small", KeyCount, 0), (status.Service!.State!["sku.name"], status.Service.Keys, status.Service.Replicas));
        Assert.Equal(target.Deployment.Shape.Primaries, status.Nodes.Count(node => node is { Role: NodeRole.Primary, Memory: > 0, Clients: > 0 }));

        var backup = await new BackupRun("prod", Store, s_time).TakeAsync(source.Deployment, keep: null, CancellationToken.None);
        await target.Keys.StringSetAsync("stale", "value");
        var restore = new RestoreRun(Store, s_time) { Converts = true };
        var refusal = await Assert.ThrowsAsync<BackupException>(() => restore.RestoreAsync(backup, target.Deployment, empties: false, _ => { }, CancellationToken.None));
        await restore.RestoreAsync(backup, target.Deployment, empties: true, _ => { }, CancellationToken.None);

        MessageAssert.Contains("109 keys ... [target-not-empty]", refusal.Message);
        Assert.Equal(KeyCount, backup.Keys);
        Assert.Equal(expected, await ReadAsync(target.Keys));
        Assert.False(await target.Keys.KeyExistsAsync("stale"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_live_migration_copies_the_writes_that_follow_the_first_copy()
    {
        await using var source = await LocalService.StartAsync(ServiceKind.ClusteredCache);
        await using var target = await LocalService.StartAsync(ServiceKind.ClusteredManaged);
        await WriteAsync(source.Keys);
        var written = Task.CompletedTask;
        void Change() => written = Task.WhenAll(source.Keys.StringSetAsync("key-1", "changed"), source.Keys.KeyDeleteAsync("key-2"));

        var import = new ImportRun(target.Deployment, s_time) { LeavesOut = DataParts.LateWrites };
        var tally = await import.FromServerAsync(source.AsSource, empties: false, _ => { }, CancellationToken.None, Change);

        await written;
        Assert.Equal((KeyCount - 1, 1), (tally.Written, tally.Followed));
        Assert.Equal(await ReadAsync(source.Keys), await ReadAsync(target.Keys));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_server_loads_a_services_backup_as_its_own_file()
    {
        await using var source = await LocalService.StartAsync(ServiceKind.Managed);
        await WriteAsync(source.Keys);
        await source.Keys.ExecuteAsync("FUNCTION", "LOAD", "#!lua name=lib\nredis.register_function('one', function() return 1 end)");

        var backup = await new BackupRun("prod", Store, s_time).TakeAsync(source.Deployment, keep: null, CancellationToken.None);
        File.Copy(Path.Combine(_directory, backup.Path, backup.Shards[0].Name), Path.Combine(_directory, "dump.rdb"));
        await using var loaded = await LocalService.StartAsync(ServiceKind.Managed, $"dir {_directory}");

        Assert.Equal(await ReadAsync(source.Keys), await ReadAsync(loaded.Keys));
        Assert.Equal(1, (int)await loaded.Keys.ExecuteAsync("FCALL", "one", 0));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Data_that_a_service_cannot_take_is_refused_before_any_change()
    {
        await using var source = await LocalService.StartAsync(ServiceKind.Cache);
        await using var target = await LocalService.StartAsync(ServiceKind.Managed);
        await using var geoReplicated = await LocalService.StartAsync(ServiceKind.Managed, "rename-command RESTORE \"\"", "rename-command FLUSHALL \"\"");
        await target.Keys.StringSetAsync("kept", "value");
        await WriteAsync(source.Keys);
        async Task<string> RefusalAsync(RunningDeployment deployment) => (await Assert.ThrowsAsync<BackupException>(
            () => new ImportRun(deployment, s_time).FromServerAsync(source.AsSource, empties: true, _ => { }, CancellationToken.None))).Message;

        MessageAssert.Contains("platform.sku ... [data-too-large]", await RefusalAsync(target.Deployment with { Service = new() { Capacity = 2_000_000 } }));
        MessageAssert.Contains("geo-replication ... [restore-refused]", await RefusalAsync(geoReplicated.Deployment));
        await source.Client.GetDatabase(3).StringSetAsync("other", "value");
        MessageAssert.Contains("only database 0 ... database 3 ... [database-missing]", await RefusalAsync(target.Deployment));
        Assert.Equal(1, (int)await target.Keys.ExecuteAsync("DBSIZE"));
        Assert.True(await target.Keys.KeyExistsAsync("kept"));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task An_Entra_identity_needs_a_policy_that_allows_all_commands()
    {
        await using var service = await LocalService.StartAsync(
            ServiceKind.Cache, "user owner on >token ~* &* +@all", "user contributor on >token ~* &* +@all -@dangerous");
        RunningDeployment As(string user) => service.Deployment with { User = user, Password = "token", Service = service.Deployment.Service! with { NeedsToken = true } };
        await service.Keys.StringSetAsync("key", "value");

        var backup = await new BackupRun("prod", Store, s_time).TakeAsync(As("owner"), keep: null, CancellationToken.None);
        var restore = new RestoreRun(Store, s_time) { Converts = true };
        var tally = await restore.RestoreAsync(backup, As("owner"), empties: true, _ => { }, CancellationToken.None);
        var refusal = await Assert.ThrowsAsync<BackupException>(() => restore.RestoreAsync(backup, As("contributor"), empties: true, _ => { }, CancellationToken.None));

        Assert.Equal(1, tally.Written);
        Assert.Equal(1, (await StatusAsync(As("owner"))).Service!.Keys);
        MessageAssert.Contains("Data Owner ... [identity-not-permitted]", refusal.Message);
        MessageAssert.Contains("Data Owner ... [identity-not-permitted]", Assert.Single((await StatusAsync(As("contributor"))).Problems));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Status_reports_what_it_can_read_and_names_what_it_cannot()
    {
        await using var service = await LocalService.StartAsync(ServiceKind.Managed);
        var (deployment, plan) = (service.Deployment, service.Deployment.Service!);

        var signedOut = await StatusAsync(deployment with { Service = plan with { Show = "exit 1" } });
        var degraded = await StatusAsync(deployment with
        {
            Shape = deployment.Shape with { ReplicasPerPrimary = 1 },
            Service = plan with { Show = """echo '{"provisioningState": "Scaling"}'""" },
        });
        var unreachable = await StatusAsync(deployment with { Nodes = [deployment.Nodes[0] with { Port = 1 }], Service = plan with { IsPrivate = true } });

        Assert.Equal(new ManagedServiceStatus { Keys = 0, Replicas = 0 }, signedOut.Service);
        MessageAssert.Contains("[service-query-failed]", Assert.Single(signedOut.Problems));
        MessageAssert.Contains("provisioningState is Scaling ... 0 of 1 replicas ... [replica-count]", string.Join("; ", degraded.Problems));
        Assert.Equal(("Small", null), (unreachable.Service!.State!["sku.name"], unreachable.Service.Keys));
        MessageAssert.Contains("[private-endpoint]", Assert.Single(unreachable.Problems));
    }

    private static Task<DeploymentStatus> StatusAsync(RunningDeployment deployment) => new Verifier(s_time).StatusAsync(deployment);

    /// <summary>Writes each type in an encoding that Redis 6 lacks, and a value that is too large for a server's lowest size limit.</summary>
    private static async Task WriteAsync(IDatabase keys)
    {
        await Task.WhenAll(Enumerable.Range(0, 100).Select(i => keys.StringSetAsync($"key-{i}", i)));
        await keys.StringSetAsync("large", System.Security.Cryptography.RandomNumberGenerator.GetHexString(2_000_000));
        await keys.StringSetAsync("expires", "later", TimeSpan.FromHours(1));
        await keys.ListRightPushAsync("list", [.. Enumerable.Range(0, 3000).Select(i => (RedisValue)$"element-{i}")]);
        await keys.SetAddAsync("set", "member");
        await keys.SortedSetAddAsync("sorted", [new("low", double.NegativeInfinity), new("third", 1 / 3.0), new("whole", 7), new("high", double.PositiveInfinity)]);
        await keys.HashSetAsync("hash", [new("text", "value"), new("number", -300)]);
        await keys.StringSetAsync(new byte[] { 0, 255, 13, 10 }, "binary");
        await keys.StreamAddAsync("stream", "field", "value", messageId: "1-1");
        await keys.StreamCreateConsumerGroupAsync("stream", "group", "0");
        await keys.StreamReadGroupAsync("stream", "group", "consumer", count: 1);
    }

    private static async Task<string[]> ReadAsync(IDatabase keys) =>
    [
        string.Join(' ', await Task.WhenAll(Enumerable.Range(0, 100).Select(i => keys.StringGetAsync($"key-{i}")))),
        $"{await keys.StringGetAsync("large")} {await keys.StringGetAsync(new byte[] { 0, 255, 13, 10 })}",
        $"{await keys.KeyTimeToLiveAsync("expires") is { TotalMinutes: > 50 and < 61 }}",
        string.Join(' ', await keys.ListRangeAsync("list")),
        string.Join(' ', await keys.SetMembersAsync("set")),
        string.Join(' ', await keys.SortedSetRangeByRankWithScoresAsync("sorted")),
        string.Join(' ', await keys.HashGetAllAsync("hash")),
        $"{(await keys.StreamRangeAsync("stream"))[0].Values[0]} {(await keys.StreamPendingAsync("stream", "group")).PendingMessageCount}",
    ];
}
