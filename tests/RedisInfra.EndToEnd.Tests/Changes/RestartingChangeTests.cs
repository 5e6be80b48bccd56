using System.Globalization;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Changes that restart every node, also when the primary is not the planned one.</summary>
public sealed class RestartingChangeTests
{
    private const int Keys = 1000;
    private const string Fill = "for i = 1, 1000 do redis.call('SET', '{x}' .. i, i) end";

    private static readonly TimeSpan s_promotionTimeout = TimeSpan.FromSeconds(90);

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("{ kind: replication, replicas: 1 }", "cache-node-", "", "tls: { enabled: true }")]
    [InlineData("{ kind: sentinel, replicas: 1 }", "cache-node-", "auth: { enabled: false }", "")]
    [InlineData("{ kind: cluster }", "cache-shard-2-", "", "redis: { tcp-backlog: 600 }")] // shard 2 has the slot of {x}
    public async Task A_change_that_needs_a_restart_keeps_all_data_after_a_failover(
        string topology, string nodePrefix, string before, string after)
    {
        await using var project = new TestProject(LocalStacks.Cache(topology, before));
        await project.Up();
        await project.RedisCli($"{nodePrefix}0", "cache", "EVAL", Fill, "1", "{x}");
        await Promote(project, topology, nodePrefix, nodes: 2, primary: 1);

        project.WriteStack(LocalStacks.Cache(topology, after));
        await project.Succeeds("up", "--skip-drills", "--yes");

        Assert.Equal("1000", await project.RedisCli($"{nodePrefix}0", "cache", "DBSIZE"));
        Assert.Equal("1000", await project.RedisCli($"{nodePrefix}1", "cache", "DBSIZE"));
    }

    // A removed node does not get the new settings, so the remaining nodes could not replicate from it.
    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("{ kind: replication, replicas: 2 }", "{ kind: replication, replicas: 1 }", "cache-node-", 2)]
    [InlineData("{ kind: sentinel, replicas: 2, sentinels: 3 }", "{ kind: sentinel, replicas: 1, sentinels: 3 }", "cache-node-", 2)]
    [InlineData("{ kind: cluster, shards: 3, replicasPerShard: 2 }", "{ kind: cluster, shards: 3, replicasPerShard: 1 }", "cache-shard-2-", 0)]
    public async Task One_update_changes_ports_and_auth_and_removes_a_node_whichever_is_primary(string before, string after, string nodePrefix, int primary)
    {
        await using var project = new TestProject(StackWith(before, port: 12100, auth: true));
        await project.Up();
        await project.RedisCli(nodePrefix + "0", "cache", "EVAL", Fill, "1", "{x}");
        await Promote(project, before, nodePrefix, nodes: 3, primary);
        project.WriteStack(StackWith(after, port: 12200, auth: false));
        await project.Up();
        for (var index = 0; index < 2; index++)
            Assert.Equal(Keys.ToString(CultureInfo.InvariantCulture), await project.RedisCli($"{nodePrefix}{index}", "cache", "DBSIZE"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task One_update_disables_TLS_and_removes_the_primary()
    {
        const string Before = "{ kind: cluster, shards: 3, replicasPerShard: 2 }";
        const string After = "{ kind: cluster, shards: 3, replicasPerShard: 1 }";
        const string NodePrefix = "cache-shard-2-";
        await using var project = new TestProject(LocalStacks.Cache(Before, "tls: { enabled: true }"));
        await project.Up();
        await project.RedisCli(NodePrefix + "0", "cache", "EVAL", Fill, "1", "{x}");
        await Promote(project, Before, NodePrefix, nodes: 3, primary: 2);
        project.WriteStack(LocalStacks.Cache(After, "tls: { enabled: false }"));
        await project.Up();
        for (var index = 0; index < 2; index++)
            Assert.Equal(Keys.ToString(CultureInfo.InvariantCulture), await project.RedisCli($"{NodePrefix}{index}", "cache", "DBSIZE"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task The_only_remaining_node_takes_over_from_a_removed_primary()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: replication, replicas: 1 }", ""));
        await project.Up();
        await Promote(project, "replication", "cache-node-", nodes: 2, primary: 1);
        await project.RedisCli("cache-node-1", "cache", "EVAL", Fill, "1", "{x}");
        project.WriteStack(LocalStacks.Cache("{ kind: standalone }", ""));
        await project.Up();
        Assert.Equal("1000", await project.RedisCli("cache-node-0", "cache", "DBSIZE"));
        Assert.Single(project.Servers());
    }

    /// <summary>Promotes a node with plain Redis commands, without the node scripts.</summary>
    private static async Task Promote(TestProject project, string topology, string nodePrefix, int nodes, int primary)
    {
        var newPrimary = $"{nodePrefix}{primary}";
        if (topology.Contains("sentinel", StringComparison.Ordinal))
        {
            // Sentinels promote the replica with the lowest priority value, and refresh the priorities every few seconds.
            for (var index = 0; index < nodes; index++)
                await project.RedisCli($"{nodePrefix}{index}", "cache", "CONFIG", "SET", "replica-priority", index == primary ? "1" : "100");
        }

        using var timeout = new CancellationTokenSource(s_promotionTimeout, TimeProvider.System);
        while (!(await project.RedisCli(newPrimary, "cache", "ROLE")).StartsWith("master", StringComparison.Ordinal))
        {
            timeout.Token.ThrowIfCancellationRequested();
            if (topology.Contains("cluster", StringComparison.Ordinal))
                await project.RedisCli(newPrimary, "cache", "CLUSTER", "FAILOVER");
            else if (topology.Contains("sentinel", StringComparison.Ordinal))
                await project.RedisCli("cache-sentinel-0", "cache", "SENTINEL", "FAILOVER", "mymaster");
            else
                await AskAllToFailOver(project, nodePrefix, nodes, newPrimary);
            await Task.Delay(TimeSpan.FromSeconds(0.5), timeout.Token);
        }
    }

    /// <summary>Sends FAILOVER to every node, because the test does not know the primary. The replicas refuse it.</summary>
    private static Task<string[]> AskAllToFailOver(TestProject project, string nodePrefix, int nodes, string newPrimary) => Task.WhenAll(
        Enumerable.Range(0, nodes).Select(index => project.RedisCli($"{nodePrefix}{index}", "cache", "FAILOVER", "TO", "127.0.0.1", Port(project, newPrimary))));

    private static string Port(TestProject project, string node) =>
        File.ReadAllLines(Path.Combine(project.DeploymentPath("cache", node), "conf", "node.env"))
            .Single(line => line.StartsWith("PORT=", StringComparison.Ordinal)).Split('\'')[1];

    private static string StackWith(string topology, int port, bool auth) =>
        LocalStacks.Cache(topology, $"auth: {{ enabled: {(auth ? "true" : "false")} }}", port);
}
