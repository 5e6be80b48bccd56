using System.Collections.Immutable;
using System.Security.Cryptography;
using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>A deployment at its memory limit is backed up without being killed, and takes its own backup back.</summary>
[Collection("deployments")]
public sealed class FullDeploymentTests(TestDeployments deployments) : IDisposable
{
    private const long Mebibyte = 1024 * 1024;

    private readonly TemporaryBackupFolder _folder = new();

    [Fact, Runs(Needs.Redis)]
    public async Task A_load_stays_below_the_limit_if_the_owner_left_little_room()
    {
        var deployment = await deployments.StandaloneAsync() with { MemoryLimit = 1024 * Mebibyte };

        Assert.InRange(new LoadHeadroom(deployment).CeilingFor(1000 * Mebibyte), 1001 * Mebibyte, 1023 * Mebibyte);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("noeviction", null, true, true)]
    [InlineData("allkeys-lru", "*", false, true)]
    [InlineData("noeviction", "*", true, false)]
    public async Task Its_own_backup_fits(string policy, string? match, bool overwrites, bool losesKeys)
    {
        var deployment = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(deployment);
        await data.EmptyAsync();

        // Redis 8 counts a script's garbage towards `maxmemory`, and FLUSHALL does not free it.
        await data.Database.ScriptEvaluateAsync("return #string.rep('x', 24000000)");
        var maxMemory = await data.InfoAsync("used_memory") + (12 * Mebibyte);
        await using var limit = await data.ConfigureAsync(("maxmemory", $"{maxMemory}"), ("maxmemory-policy", "allkeys-lru"));
        await WriteAsync(data, keys: 4000);
        await data.Database.ExecuteAsync("CONFIG", "SET", "maxmemory-policy", policy);
        var backup = await TakeAsync(deployment, _folder.Store);
        if (losesKeys)
        {
            await data.Database.ExecuteAsync("FLUSHALL", "SYNC");
            await data.WriteAsync(1);
        }

        var restore = new RestoreRun(_folder.Store, TimeProvider.System) { Match = match };
        var tally = await restore.RestoreAsync(backup, deployment, overwrites, _ => { }, CancellationToken.None);

        Assert.Equal((backup.Keys, maxMemory), (tally.Written, await data.InfoAsync("maxmemory")));
        await data.EmptyAsync();
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_stalled_backup_under_writes_is_given_up_and_its_fork_ends()
    {
        var deployment = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(deployment);
        await data.EmptyAsync();
        await WriteAsync(data, keys: 10_000);
        var withoutReserve = deployment with { MemoryLimit = 40 * Mebibyte };
        Assert.Equal(10_000, (await TakeAsync(withoutReserve, _folder.Store)).Keys);

        var store = new StalledStore();
        var backup = TakeAsync(withoutReserve, store);
        // Only writes after the fork cost memory, and the backup takes up to several seconds to judge them.
        await Eventually.TrueAsync(() => store.HasStalled || backup.IsCompleted);
        await Eventually.TrueAsync(async () =>
        {
            await WriteAsync(data, keys: 2000);
            return backup.IsCompleted;
        });

        MessageAssert.Contains("40 MiB ... [backup-out-of-memory]", (await Assert.ThrowsAsync<BackupException>(() => backup)).Message);
        await Eventually.TrueAsync(async () => await data.InfoAsync("rdb_bgsave_in_progress") == 0);
        await data.EmptyAsync();
    }

    public void Dispose() => _folder.Dispose();

    private static async Task WriteAsync(Data data, int keys)
    {
        var incompressible = RandomNumberGenerator.GetBytes(4000);
        foreach (var numbers in Enumerable.Range(0, keys).Chunk(100))
            await Task.WhenAll(numbers.Select(number => data.Database.StringSetAsync($"full-{number}", incompressible)));
    }

    private static Task<BackupManifest> TakeAsync(RunningDeployment deployment, IBackupStore store) =>
        new BackupRun("test", store, TimeProvider.System).TakeAsync(deployment, keep: null, CancellationToken.None);

    private sealed class StalledStore : IBackupStore
    {
        public string Address => "stalled";

        public bool HasStalled { get; private set; }

        public Task WriteAsync(string name, Stream content, CancellationToken stop)
        {
            HasStalled = true;
            return new TaskCompletionSource().Task.WaitAsync(stop);
        }

        public Task<ImmutableArray<string>> ListAsync(string path, CancellationToken stop) => Task.FromResult<ImmutableArray<string>>([]);

        public Task<Stream> ReadAsync(string name, CancellationToken stop) => throw new NotSupportedException();

        public Task DeleteAsync(string name, CancellationToken stop) => throw new NotSupportedException();
    }
}
