using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>A live import replays writes without copying their keys again, and reacts to faults while it waits.</summary>
[Collection("deployments")]
public sealed class ReplayTests(TestDeployments deployments)
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Ordinary_writes_are_replayed_into_a_cluster_without_reading_the_source()
    {
        await using var from = await EmptySourceAsync();
        var target = await deployments.ClusterAsync();
        await using var import = await StartAsync(target);
        await from.ResetStatisticsAsync();

        await RunAsync(from, "HSET new a 1", "EXPIRE new 60", "HINCRBYFLOAT new a 0.5", "MSET a 1 b 2 c 3", "DEL a b", "MSETNX d 1 e 2");
        await RunAsync(from, "ZADD {z}in 1 m", "ZUNIONSTORE {z}out 2 {z}in {z}none", "RPUSH {l}in 2 1", "SORT {l}in STORE {l}out");
        import.Resume();

        await WaitForSameDataAsync(from, target, import);
        var calls = (string)(await from.Database.ExecuteAsync("INFO", "commandstats"))!;
        Assert.DoesNotContain("cmdstat_command", calls, StringComparison.Ordinal);
        Assert.DoesNotContain("cmdstat_multi", calls, StringComparison.Ordinal);
        Assert.Contains(" changes, lag ", import.Output, StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Fields_that_expire_during_the_lag_are_repaired_without_a_copy_of_their_hash()
    {
        await using var from = await EmptySourceAsync();
        if ((await from.Database.ExecuteAsync("COMMAND", "INFO", "HSETEX"))[0].IsNull)
            return; // this server has no field TTLs
        await RunAsync(from, "HSET hash renewed 1 1 41 1.0 1 plain 1");
        var target = await deployments.SentinelAsync();
        await using var import = await StartAsync(target);
        await from.ResetStatisticsAsync();

        await RunInOneStepAsync(
            from, "HPEXPIRE hash 50 FIELDS 3 renewed 1 1.0", "HINCRBY hash 1 1", "HINCRBYFLOAT hash 1.0 0.5",
            "HEXPIRE hash 3600 FIELDS 2 renewed 1.0", "HPERSIST hash FIELDS 1 1", "SET clock 1 PX 50");
        await Eventually.TrueAsync(async () => !await from.Database.KeyExistsAsync("clock"));
        import.Resume();

        await WaitForSameDataAsync(from, target, import);
        await using var data = await Data.OfAsync(target);
        object[] fields = ["hash", "FIELDS", 4, "renewed", "1", "1.0", "plain"];

        async Task<string> ReadExpiriesAsync(Data server)
        {
            var times = (long[])(await server.Database.ExecuteAsync("HPEXPIRETIME", fields))!;
            return string.Join(' ', times);
        }

        var expected = await ReadExpiriesAsync(from);
        await Eventually.TrueAsync(async () => await ReadExpiriesAsync(data) == expected);
        Assert.DoesNotContain("cmdstat_dump", (string)(await from.Database.ExecuteAsync("INFO", "commandstats"))!, StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Keys_that_expire_during_the_lag_are_copied_again()
    {
        await using var from = await EmptySourceAsync();
        var target = await deployments.SentinelAsync();
        await using var import = await StartAsync(target);

        await RunInOneStepAsync(
            from, "SET counter 41 PX 50", "INCR counter", "EXPIRE counter 3600", "SADD set a", "PEXPIRE set 50",
            "SUNIONSTORE union set", "RENAME set renamed", "PERSIST renamed", "SET clock 1 PX 50");
        await Eventually.TrueAsync(async () => !await from.Database.KeyExistsAsync("clock"));
        import.Resume();

        await WaitForSameDataAsync(from, target, import);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Received_writes_are_applied_while_the_source_does_not_answer_and_uncertain_keys_are_named()
    {
        await using var from = await EmptySourceAsync();
        await from.AllowAsync("visitor", "~* +@all");
        var target = await deployments.SentinelAsync();
        await using var import = await StartAsync(target, "visitor");

        await RunAsync(from, "RPUSH list 1", "SORT list BY weight:* STORE sorted", "INCR orders", "ACL SETUSER visitor off");
        await RunAsync(from, "CLIENT KILL USER visitor TYPE normal");
        import.Resume();

        await using var data = await Data.OfAsync(target);
        await Eventually.TrueAsync(async () => await data.Database.StringGetAsync("orders") == "1");
        await UntilNamedAsync("sorted");

        await RunAsync(from, "SORT list BY weight:* STORE later");
        await UntilNamedAsync("later");

        Task UntilNamedAsync(string key) =>
            Eventually.Equal(true, () => import.Output.Contains($"\"{key}\"", StringComparison.Ordinal), seconds: 60, () => import.Output);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("evicts", "evicted ... [data-too-large]")]
    [InlineData("is flushed", "flushed ... [keys-missing]")]
    public async Task An_import_ends_and_stays_marked_as_unfinished_if_the_deployment_loses_keys(string fault, string message)
    {
        await using var from = await EmptySourceAsync();
        await from.WriteAsync(10);
        var target = await deployments.SentinelAsync();
        await using var import = await StartAsync(target);
        await using var data = await Data.OfAsync(target);

        if (fault is "evicts")
        {
            await using var eviction = await data.ConfigureAsync(("maxmemory-policy", "allkeys-lru"), ("maxmemory", "1"));
            await Eventually.TrueAsync(async () => await data.CountAsync() == 0);
        }
        else
        {
            await RunAsync(data, "FLUSHALL");
        }

        // An empty deployment needs no marker.
        await RunAsync(data, "SET remaining 1");
        import.Resume();

        var failure = await Assert.ThrowsAsync<BackupException>(() => import.Running.WaitAsync(TimeSpan.FromMinutes(1), TimeProvider.System));
        MessageAssert.Contains(message, failure.Message);
        Assert.True(await data.Database.KeyExistsAsync(RestoreMarker.Key));
    }

    private static async Task RunAsync(Data server, params string[] commands)
    {
        foreach (var words in commands.Select(command => command.Split(' ')))
            await server.Database.ExecuteAsync(words[0], [.. words.Skip(1)]);
    }

    /// <summary>Runs the commands in a script, during which nothing expires.</summary>
    private static Task RunInOneStepAsync(Data server, params string[] commands)
    {
        var calls = commands.Select(command => $"redis.call('{command.Replace(" ", "', '", StringComparison.Ordinal)}')");
        return server.Database.ExecuteAsync("EVAL", string.Join('\n', calls), 0);
    }

    private static async Task WaitForSameDataAsync(Data from, RunningDeployment target, LaggingImport import)
    {
        await using var data = await Data.OfAsync(target);
        var expected = await from.AllAsync();
        var marker = Convert.ToHexString(RestoreMarker.For("").Key!);

        async Task<bool> IsSameAsync() => expected.SequenceEqual((await data.AllAsync()).Where(key => key.Key != marker));

        await Eventually.PollAsync(IsSameAsync, TimeSpan.FromMinutes(1), TimeSpan.FromMilliseconds(100), () => Task.FromResult(import.Output));
    }

    private async Task<Data> EmptySourceAsync()
    {
        var from = await Data.OfAsync(await deployments.StandaloneAsync());
        await from.EmptyAsync();
        return from;
    }

    private async Task<LaggingImport> StartAsync(RunningDeployment target, string user = AclUsers.Operator)
    {
        // An empty source never overwrites keys.
        await using (var data = await Data.OfAsync(target))
            await data.EmptyAsync();
        return await LaggingImport.StartAsync(TestDeployments.AsSource(await deployments.StandaloneAsync(), user), target);
    }
}
