using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>The key count after a restore or an import. A missing key has either expired or is reported as lost.</summary>
[Collection("deployments")]
[Runs(Needs.Linux)]
public sealed class CountingTests(TestDeployments deployments) : IDisposable
{
    private readonly TemporaryBackupFolder _folder = new();

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Keys_that_expire_during_a_restore_are_counted_as_expired()
    {
        var (backup, target) = await PrepareAsync(permanent: 10, expiring: 100);
        await using var data = await Data.OfAsync(target);

        var tally = await RestoreAsync(backup, target, TimeProvider.System, () => WaitForAsync(data, 10));

        Assert.Equal((10, 100), (tally.Written, tally.Expired));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Expiry_is_decided_by_the_servers_clock()
    {
        var (backup, target) = await PrepareAsync(permanent: 10, expiring: 100);
        await using (var source = await Data.OfAsync(await deployments.StandaloneAsync()))
            await WaitForAsync(source, 10);

        foreach (var hours in new[] { -1, 1 })
        {
            var tally = await RestoreAsync(backup, target, ClockAhead(TimeSpan.FromHours(hours)));
            Assert.Equal((10, 100), (tally.Written, tally.Expired));
        }
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_single_lost_key_fails_the_restore()
    {
        var (backup, target) = await PrepareAsync(permanent: 10, expiring: 0);
        await using var data = await Data.OfAsync(target);

        var lost = await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, target, TimeProvider.System, async () =>
        {
            await data.EmptyAsync();
            await data.WriteAsync(9);
        }));

        MessageAssert.Contains("10 ... 9 ... [key-count-differs]", lost.Message);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Earlier_deletions_on_a_promoted_replica_do_not_excuse_lost_keys()
    {
        var (backup, target) = await PrepareAsync(permanent: 100, expiring: 0);
        await using var data = await Data.OfAsync(target);
        await data.WriteAsync(1000);
        await Task.WhenAll(Enumerable.Range(0, 1000).Select(i => data.Database.KeyDeleteAsync($"key-{i}")));
        await data.ResetStatisticsAsync();

        await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, target, TimeProvider.System, async () =>
        {
            await data.EmptyAsync();
            await RealDeployment.ShAsync(target.DataNodes.Single(n => n.Port == data.PrimaryPort).Control!.Restart!);
        }));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task New_client_writes_do_not_hide_keys_lost_in_a_failover()
    {
        var (backup, target) = await PrepareAsync(permanent: 100, expiring: 0);
        await using var data = await Data.OfAsync(target);

        var lost = await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, target, TimeProvider.System, async () =>
        {
            await data.Database.KeyDeleteAsync("key-1");
            await Task.WhenAll(Enumerable.Range(0, 10).Select(i => data.Database.StringSetAsync($"new-{i}", "value")));
            await RealDeployment.ShAsync(target.DataNodes.Single(n => n.Port == data.PrimaryPort).Control!.Restart!);
        }));

        MessageAssert.Contains("1 ... [keys-missing]", lost.Message);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_key_lost_during_a_live_import_fails_the_import()
    {
        var (source, target) = (await deployments.StandaloneAsync(), (await PrepareAsync(permanent: 10, expiring: 0)).Target);
        await using var data = await Data.OfAsync(target);

        var lost = await Assert.ThrowsAsync<BackupException>(() => ImportAsync(source, target, AclUsers.Operator, TimeProvider.System,
            () => data.Database.KeyDelete("key-1")));

        MessageAssert.Contains("10 ... 9 ... [key-count-differs]", lost.Message);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_failover_during_a_live_import_fails_the_import()
    {
        var (source, target) = (await deployments.StandaloneAsync(), (await PrepareAsync(permanent: 10, expiring: 0)).Target);
        await using var data = await Data.OfAsync(target);

        var lost = await Assert.ThrowsAsync<BackupException>(() => ImportAsync(source, target, AclUsers.Operator, TimeProvider.System,
            () => RealDeployment.ShAsync(target.DataNodes.Single(n => n.Port == data.PrimaryPort).Control!.Restart).Wait()));

        MessageAssert.Contains("[failover-during-restore]", lost.Message);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_key_by_key_import_keeps_TTLs_despite_clock_skew()
    {
        var (source, target) = (await deployments.StandaloneAsync(), (await PrepareAsync(permanent: 0, expiring: 0)).Target);
        await using var before = await Data.OfAsync(source);
        await before.AllowAsync("visitor", "~* +@all -sync -psync");
        await before.Database.StringSetAsync("session", "value", TimeSpan.FromMinutes(30));

        await ImportAsync(source, target, "visitor", ClockAhead(TimeSpan.FromHours(-1)));

        await using var after = await Data.OfAsync(target);
        Assert.InRange(await after.Database.KeyTimeToLiveAsync("session") ?? default, TimeSpan.FromMinutes(29), TimeSpan.FromMinutes(30));
    }

    public void Dispose() => _folder.Dispose();

    private static Task<KeyTally> ImportAsync(RunningDeployment source, RunningDeployment target, string user, TimeProvider time, Action? follows = null) =>
        new ImportRun(target, time).FromServerAsync(TestDeployments.AsSource(source, user), empties: false, _ => { }, CancellationToken.None, follows);

    /// <summary>Returns a backup of permanent keys and of keys that expire within seconds, and an empty deployment to restore it to.</summary>
    private async Task<(BackupManifest Backup, RunningDeployment Target)> PrepareAsync(int permanent, int expiring)
    {
        var (source, target) = (await deployments.StandaloneAsync(), await deployments.SentinelAsync());
        await using (var old = await Data.OfAsync(target))
            await old.EmptyAsync();
        await using var data = await Data.OfAsync(source);
        await data.EmptyAsync();
        await data.WriteAsync(permanent);
        // On a busy host the keys may expire before the backup is taken, so retry with a longer TTL.
        for (var life = TimeSpan.FromSeconds(4); ; life *= 2)
        {
            await Task.WhenAll(Enumerable.Range(0, expiring).Select(i => data.Database.StringSetAsync($"ending-{i}", "value", life)));
            var backup = await new BackupRun("test", _folder.Store, TimeProvider.System).TakeAsync(source, keep: 1, CancellationToken.None);
            if (backup.Keys == permanent + expiring)
                return (backup, target);
        }
    }

    /// <param name="meanwhile">What happens after all keys are written, and before they are counted.</param>
    private Task<KeyTally> RestoreAsync(BackupManifest backup, RunningDeployment target, TimeProvider time, Func<Task>? meanwhile = null) =>
        new RestoreRun(_folder.Store, time).RestoreAsync(backup, target, empties: true, _ => meanwhile?.Invoke().Wait(), CancellationToken.None);

    /// <summary>Waits until only the given number of keys is left, not counting the restore marker.</summary>
    private static async Task WaitForAsync(Data data, int keys)
    {
        using var budget = new CancellationTokenSource(TimeSpan.FromMinutes(1), TimeProvider.System);
        while (await data.CountAsync() > keys + 1)
            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, budget.Token);
    }

    private static PartlyFakeTime ClockAhead(TimeSpan by) => new() { Now = () => DateTimeOffset.UtcNow + by };
}
