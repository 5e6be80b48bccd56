using System.Collections.Concurrent;
using System.Security.Cryptography;
using StackExchange.Redis;

namespace RedisInfra.Backups.Tests;

/// <summary>Reading a source that is almost full costs it no key.</summary>
[Collection("deployments")]
[Runs(Tier.Ci, Needs.Redis)]
public sealed class FullSourceTests(TestDeployments deployments)
{
    private const int Keys = 600;
    private const int FreeBytes = 1_500_000;

    private readonly ConcurrentQueue<string> _warnings = [];

    [Theory]
    [InlineData("-psync -sync")]
    [InlineData("-psync -sync -memory")]
    public async Task A_copy_key_by_key_and_a_comparison_evict_nothing(string denied)
    {
        await using var from = await FillAsync();
        await from.AllowAsync("reader", $"~* +@all {denied}");
        var source = TestDeployments.AsSource(await deployments.StandaloneAsync(), "reader");
        await using var limit = await LimitAsync(from);
        var run = await CreateRunAsync();

        await run.FromServerAsync(source, empties: true, _ => { }, CancellationToken.None);

        Assert.Equal(Keys, await run.CompareAsync(source, CancellationToken.None));
        Assert.Equal(Keys, await from.CountAsync());
    }

    [Fact]
    public async Task A_key_that_the_source_can_send_neither_whole_nor_in_parts_is_named_and_not_read()
    {
        await using var from = await FillAsync();
        await from.Database.StringSetAsync("catalog", RandomNumberGenerator.GetBytes(8 * FreeBytes));
        await from.AllowAsync("reader", "~* +@all -getrange");
        var source = TestDeployments.AsSource(await deployments.StandaloneAsync(), "reader");
        var run = await CreateRunAsync();
        await run.FromServerAsync(source, empties: true, _ => { }, CancellationToken.None);
        await using var limit = await LimitAsync(from);

        var refused = await Assert.ThrowsAsync<BackupException>(() => run.CompareAsync(source, CancellationToken.None));

        MessageAssert.Contains("--leave-out large-keys [proof-incomplete]", refused.Message);
        MessageAssert.Contains("catalog ... in parts ... [keys-not-compared]", string.Join('\n', _warnings));
        Assert.Equal(Keys + 1, await from.CountAsync());
    }

    [Fact]
    public async Task Evictions_and_refused_writes_are_counted()
    {
        await using var from = await FillAsync();
        await from.Database.KeyExpireAsync("page:0", TimeSpan.FromHours(1));
        var source = TestDeployments.AsSource(await deployments.StandaloneAsync(), "operator");
        await using var running = new SourceDeployment(source, TimeProvider.System) { Warn = _warnings.Enqueue };
        await running.OpenAsync(watches: false);

        await using var limit = await from.ConfigureAsync(("maxmemory-policy", "volatile-lru"), ("maxmemory", "1mb"));
        await Assert.ThrowsAsync<RedisServerException>(() => from.Database.StringSetAsync("one", "more"));
        await running.ReportLossesAsync();

        MessageAssert.Contains("evicted 1 ... refused 1 ... [source-memory]", Assert.Single(_warnings));
    }

    private static async Task<IAsyncDisposable> LimitAsync(Data server) =>
        await server.ConfigureAsync(("maxmemory-policy", "allkeys-lru"), ("maxmemory", $"{await server.InfoAsync("used_memory") + FreeBytes}"));

    private async Task<ImportRun> CreateRunAsync() =>
        new(await deployments.SentinelAsync(), TimeProvider.System) { Warn = _warnings.Enqueue };

    private async Task<Data> FillAsync()
    {
        var data = await Data.OfAsync(await deployments.StandaloneAsync());
        await data.EmptyAsync();
        // DUMP would compress other values.
        for (var key = 0; key < Keys; key++)
            await data.Database.StringSetAsync($"page:{key}", RandomNumberGenerator.GetBytes(15_000));
        return data;
    }
}
