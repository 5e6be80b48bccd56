namespace RedisInfra.EndToEnd.Tests;

/// <summary>The <c>failover</c> command, on deployments that cannot replace a primary by themselves.</summary>
public sealed class FailoverCommandTests
{
    private const string Tls = "tls: { enabled: true }";

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(1, 2)]
    [InlineData(2, 3)]
    public async Task A_cluster_that_lost_most_primaries_for_good_returns_with_its_data(int replicas, int lost)
    {
        var topology = $"{{ kind: cluster, shards: 3, replicasPerShard: {replicas} }}";
        await using var project = new TestProject(LocalStacks.Cache(topology, Tls));
        await project.Up();
        string[] keyOfShard = ["b", "c", "a"];
        foreach (var (shard, key) in keyOfShard.Index())
            await WriteAsync(project, $"cache-shard-{shard}-0", $"cache-shard-{shard}-1", key);
        await LoseAsync(project, [.. Enumerable.Range(0, lost).Select(shard => $"cache-shard-{shard}-0")]);

        MessageAssert.Contains("redisinfra failover ... [no-primary]", (await project.Run("repair")).Output);
        await AssertRefusedAsync(project, "cache-shard-0-0 ... cache-shard-1-0 ... [not-confirmed]");
        Assert.StartsWith("slave", await project.RedisCli("cache-shard-0-1", "cache", "ROLE"), StringComparison.Ordinal);

        await project.Succeeds("failover", "--yes");
        foreach (var key in keyOfShard)
            await Eventually.TrueAsync(async () => await project.RedisCli("cache-shard-0-1", "cache", "-c", "INCR", key) == "2");

        await project.Up();
        await project.Succeeds("failover", "--node", "cache-shard-0-0", "--yes");
        Assert.Equal("3", await project.RedisCli("cache-shard-0-0", "cache", "INCR", "b"));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("{ kind: replication, replicas: 2 }", "cache-node-0")]
    [InlineData("{ kind: sentinel, replicas: 2 }", "cache-sentinel-0 cache-sentinel-1 cache-node-0 cache-node-2")]
    public async Task A_primary_that_no_election_replaces_is_replaced_by_hand(string topology, string lost)
    {
        await using var project = new TestProject(LocalStacks.Cache(topology, Tls));
        await project.Up();
        await WriteAsync(project, "cache-node-0", "cache-node-1", "count");
        await LoseAsync(project, lost.Split(' '));
        Assert.Contains("redisinfra failover", (await project.Run("status", "--json")).Output, StringComparison.Ordinal);

        await project.Succeeds("failover", "--yes");
        Assert.Equal("2", await project.RedisCli("cache-node-1", "cache", "INCR", "count"));

        await project.Up();
        await project.Succeeds("failover", "--node", "cache-node-0", "--yes");
        Assert.Equal("3", await project.RedisCli("cache-node-0", "cache", "INCR", "count"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_restarted_primary_that_waits_for_a_lost_replica_joins_the_replica_that_is_promoted_by_hand()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: replication, replicas: 2 }", "persistence: { mode: rdb }"));
        await project.Up();
        await WriteAsync(project, "cache-node-0", "cache-node-1", "saved");
        Assert.Equal("OK", await project.RedisCli("cache-node-0", "cache", "SAVE"));
        await WriteAsync(project, "cache-node-0", "cache-node-1", "count");
        await LoseAsync(project, ["cache-node-2"]);
        var home = project.DeploymentPath("cache", "cache-node-0");
        await Host.Signal("KILL", [int.Parse(await File.ReadAllTextAsync(Path.Combine(home, "run", "pid")))]);

        await Eventually.TrueAsync(async () =>
        {
            await ChildProcess.RunAsync(["sh", project.DeploymentPath("cache", "bin/local.sh"), "revive", home]);
            var log = await File.ReadAllTextAsync(Path.Combine(home, "run", "log"));
            return log.Contains("redisinfra failover", StringComparison.Ordinal);
        });
        await project.Succeeds("failover", "--yes");

        await Eventually.TrueAsync(async () => await project.RedisCli("cache-node-1", "cache", "INCR", "count") == "2");
        await project.Up();
        Assert.Equal("3", await project.RedisCli("cache-node-0", "cache", "INCR", "count"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_primary_that_is_only_busy_is_not_replaced()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: replication, replicas: 1 }", Tls));
        await project.Up();
        var script = project.RedisCli("cache-node-0", "cache", "EVAL", "while true do end", "0");
        await Eventually.TrueAsync(
            async () => (await project.RedisCli("cache-node-0", "cache", "PING")).StartsWith("BUSY", StringComparison.Ordinal));

        await AssertRefusedAsync(project, "[peer-overloaded]", "--yes");

        await project.RedisCli("cache-node-0", "cache", "SCRIPT", "KILL");
        await script;
        Assert.StartsWith("slave", await project.RedisCli("cache-node-1", "cache", "ROLE"), StringComparison.Ordinal);
    }

    private static async Task WriteAsync(TestProject project, string primary, string replica, string key)
    {
        Assert.Equal("1", await project.RedisCli(primary, "cache", "INCR", key));
        await Eventually.TrueAsync(async () => await project.RedisCli(replica, "cache", "KEYS", key) == key);
    }

    /// <summary>Kills the nodes together, and takes their data away.</summary>
    private static async Task LoseAsync(TestProject project, string[] nodes)
    {
        var homes = Array.ConvertAll(nodes, node => project.DeploymentPath("cache", node));
        await Host.Signal("KILL", [.. homes.Select(home => int.Parse(File.ReadAllText(Path.Combine(home, "run", "pid"))))]);
        foreach (var home in homes)
            Directory.Move(Path.Combine(home, "data"), Path.Combine(home, "lost"));
    }

    private static async Task AssertRefusedAsync(TestProject project, string facts, params string[] options)
    {
        var run = await project.Run(["failover", .. options]);
        Assert.True(run.ExitCode == 1, run.ToString());
        MessageAssert.Contains(facts, run.ToString().ReplaceLineEndings(" "));
    }
}
