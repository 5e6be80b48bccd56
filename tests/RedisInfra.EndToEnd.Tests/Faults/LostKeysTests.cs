namespace RedisInfra.EndToEnd.Tests;

/// <summary>No command reports success for a deployment that has lost its keys.</summary>
public sealed class LostKeysTests
{
    private const string Node = "cache-node-0";
    private const string Fill = "for i = 1, 10000 do redis.call('SET', 'key-' .. i, i) end";

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Data_lost_while_a_node_was_down_fails_up_and_verify_until_the_loss_is_accepted()
    {
        await using var project = new TestProject(LocalStacks.Standalone);
        await project.Succeeds("up");
        await project.RedisCli(Node, "cache", "EVAL", Fill, "0");
        await project.Succeeds("up");

        await Host.Control(project, "cache", 0, "crash");
        var data = Path.Combine(project.DeploymentPath("cache", Node), "data");
        Directory.Delete(data, recursive: true);
        var up = await project.Run("up");
        Assert.True(up.ExitCode == 1, up.ToString());
        MessageAssert.Contains($"failed: cache: keys: ... {Node} ... 10000 ... [shard-empty]", up.Output);
        Assert.Contains(data, up.Output);

        Assert.Equal(1, (await project.Run("verify")).ExitCode);
        Assert.Equal(1, (await project.Run("up")).ExitCode);
        await project.Succeeds("up", "--accept-loss");
        await project.Succeeds("verify");
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_lost_deployment_takes_up_and_a_complete_restore()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: standalone }", "backup: { to: { directory: backups } }"));
        await project.Succeeds("up");
        await project.RedisCli(Node, "cache", "EVAL", Fill, "0");
        await project.Succeeds("backup");

        await Host.Control(project, "cache", 0, "crash");
        Directory.Delete(project.DeploymentPath("cache", ""), recursive: true);
        MessageAssert.Contains("redisinfra up ... redisinfra restore ... [deployment-lost]", (await project.Run("status")).Output);
        var refusal = (await project.Run("restore", "--deployment", "cache")).Error;
        MessageAssert.Contains("redisinfra up ... [deployment-lost]", refusal);
        Assert.Equal(1, refusal.AsSpan().Count("[deployment-lost]"));
        var up = await project.Run("up");
        Assert.True(up.ExitCode == 1, up.ToString());
        MessageAssert.Contains("[shard-empty] ... redisinfra restore --stack ... --deployment cache", up.Output.ReplaceLineEndings(" "));

        await project.Succeeds("backup", "--to", "later");
        string[] fromLater = ["restore", "--deployment", "cache", "--from", "later"];
        var useless = await project.Run(fromLater);
        Assert.True(useless.ExitCode == 1, useless.ToString());
        MessageAssert.Contains("nothing was changed ... --leave-out lost-keys [loss-remains]", useless.Error);
        MessageAssert.Contains("[loss-remains]", (await project.Succeeds([.. fromLater, "--leave-out", "lost-keys"])).Error);

        var partial = await project.Run("restore", "--deployment", "cache", "--match", "key-1*");
        Assert.True(partial.ExitCode == 0, partial.ToString());
        MessageAssert.Contains("key-1* ... [loss-remains]", partial.Error);
        Assert.Equal(1, (await project.Run("status")).ExitCode);

        await project.Succeeds("restore", "--deployment", "cache", "--match", "*");
        Assert.Equal("10000", await project.RedisCli(Node, "cache", "DBSIZE"));
        await project.Succeeds("status");
        await project.Succeeds("up");

        // The restore has ended only the loss before it.
        await Host.Control(project, "cache", 0, "rebirth");
        Assert.Equal(1, (await project.Run("up")).ExitCode);
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("{ kind: cluster, shards: 3, replicasPerShard: 1 }", "cache-shard-2-")]
    [InlineData("{ kind: sentinel, replicas: 1, sentinels: 3 }", "cache-node-")]
    [InlineData("{ kind: replication, replicas: 1 }", "cache-node-")]
    public async Task A_primary_whose_whole_directory_is_gone_empties_no_replica(string topology, string nodePrefix)
    {
        // Long timeouts prevent a failover before the primary is back.
        var slowFailover = LocalStacks.Cache(topology, "").Replace("2s", "30s", StringComparison.Ordinal);
        await using var project = new TestProject(slowFailover);
        var (primary, replica) = ($"{nodePrefix}0", $"{nodePrefix}1");
        Task<string> KeyCount(string node) => project.RedisCli(node, "cache", "DBSIZE");
        await project.Succeeds("up", "--skip-drills");
        await project.RedisCli(primary, "cache", "EVAL", "for i = 1, 1000 do redis.call('SET', '{x}' .. i, i) end", "1", "{x}");
        await Eventually.TrueAsync(async () => await KeyCount(replica) == "1000");

        await Host.Run("sh", "-c", $"kill -KILL $(cat '{project.DeploymentPath("cache", primary)}/run/pid')");
        Directory.Delete(project.DeploymentPath("cache", primary), recursive: true);
        await project.Succeeds("up", "--skip-drills");
        Assert.Equal("1000", await KeyCount(primary));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Up_after_an_interrupted_destroy_keeps_the_remaining_cluster_data(bool replicaCrashed)
    {
        var stack = LocalStacks.Cache("{ kind: cluster, shards: 3, replicasPerShard: 1 }", "").Replace("2s", "30s", StringComparison.Ordinal);
        await using var project = new TestProject(stack);
        await project.Succeeds("up", "--skip-drills");
        await project.RedisCli("cache-shard-2-0", "cache", "EVAL", "for i = 1, 1000 do redis.call('SET', '{x}' .. i, i) end", "1", "{x}");
        await Eventually.TrueAsync(async () => await project.RedisCli("cache-shard-2-1", "cache", "DBSIZE") == "1000");
        // While the disk is slow, Redis holds writes back from the AOF, and a crash would lose them.
        string[] aofIsIdle = ["aof_rewrite_scheduled:0", "aof_rewrite_in_progress:0", "aof_buffer_length:0"];
        await Eventually.TrueAsync(async () =>
        {
            var info = await project.RedisCli("cache-shard-2-1", "cache", "INFO", "persistence");
            return info.Split("\r\n").Intersect(aofIsIdle, StringComparer.Ordinal).Count() == aofIsIdle.Length;
        });

        // These are the first steps of `destroy`.
        foreach (var (verb, name) in new[] { ("dissolve", "form"), ("delete", "cache-shard-0-0"), ("delete", "cache-shard-2-0") })
            await Host.Run("sh", project.DeploymentPath("cache", "bin/local.sh"), verb, project.DeploymentPath("cache", name));
        if (replicaCrashed)
            await Host.Run("sh", project.DeploymentPath("cache", "bin/local.sh"), "crash", project.DeploymentPath("cache", "cache-shard-2-1"));
        await project.Succeeds("up", "--skip-drills");
        Assert.Equal("1000", await project.RedisCli("cache-shard-2-0", "cache", "DBSIZE"));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("30s", 2, "tls: { enabled: true }", 0)]
    [InlineData("2s", 2, "", 40)]
    [InlineData("2s", 1, "tls: { enabled: true }\n      auth: { rotation: 1 }", 0)]
    public async Task A_removed_replica_passes_its_data_to_crashed_peers_while_settings_change(
        string failoverTimeout, int replicas, string change, int portOffset)
    {
        string StackWith(int replicasPerShard, string settings, int port = 12100) =>
            LocalStacks.Cache($"{{ kind: cluster, shards: 3, replicasPerShard: {replicasPerShard} }}", $"persistence: {{ mode: rdb }}{settings}", port)
                .Replace("2s", failoverTimeout, StringComparison.Ordinal);
        await using var project = new TestProject(StackWith(replicas, ""));
        Task<string> KeyCount(string node) => project.RedisCli(node, "cache", "DBSIZE");
        await project.Succeeds("up", "--skip-drills");
        await project.RedisCli("cache-shard-2-0", "cache", "EVAL", "for i = 1, 1000 do redis.call('SET', '{x}' .. i, i) end", "1", "{x}");
        await Eventually.TrueAsync(async () => await KeyCount($"cache-shard-2-{replicas}") == "1000");

        for (var node = 0; node < replicas; node++)
            await Host.Run("sh", "-c", $"kill -KILL $(cat '{project.DeploymentPath("cache", $"cache-shard-2-{node}")}/run/pid')");
        project.WriteStack(StackWith(replicas - 1, $"\n      {change}", 12100 + portOffset));
        await project.Succeeds("up", "--skip-drills", "--yes"); // a node that is down cannot say who its clients are
        Assert.Equal("1000", await KeyCount("cache-shard-2-0"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task An_update_that_loses_existing_keys_fails()
    {
        await using var project = new TestProject(LocalStacks.Standalone);
        await project.Succeeds("up");
        await project.RedisCli(Node, "cache", "EVAL", Fill, "0");
        await project.Succeeds("up", "-c", "redisinfra:deployments.cache.networking.port=12101");
        Assert.Equal("10000", await project.RedisCli(Node, "cache", "DBSIZE"));

        Directory.Delete(Path.Combine(project.DeploymentPath("cache", Node), "data"), recursive: true);
        var up = await project.Run("up", "-c", "redisinfra:deployments.cache.networking.port=12102");
        Assert.True(up.ExitCode == 1, up.ToString());
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_change_that_empties_a_deployment_needs_confirmation()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: replication, replicas: 1 }", ""));
        await project.Succeeds("up", "--skip-drills");
        await project.RedisCli(Node, "cache", "EVAL", Fill, "0");

        project.WriteStack(LocalStacks.Cache("{ kind: cluster, shards: 3, replicasPerShard: 0 }", "", port: 12110));
        var up = await project.Run("up", "--skip-drills");
        Assert.True(up.ExitCode == 1, up.ToString());
        MessageAssert.Contains("cache ... --yes ... [confirmation-required]", up.Error);
        Assert.Contains("--yes", up.Error);
        Assert.Equal("10000", await project.RedisCli(Node, "cache", "DBSIZE"));

        await project.Succeeds("up", "--skip-drills", "--yes");
        Assert.Equal("0", await project.RedisCli("cache-shard-0-0", "cache", "DBSIZE"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_memory_limit_below_the_used_memory_is_refused_before_any_change()
    {
        await using var project = new TestProject(LocalStacks.Standalone);
        await project.Succeeds("up");
        await project.RedisCli(Node, "cache", "EVAL", "for i = 1, 45 do redis.call('SET', 'key-' .. i, string.rep('x', 1048576)) end", "0");
        var state = await File.ReadAllTextAsync(project.StateFile);

        foreach (var command in new[] { "preview", "up" })
        {
            var run = await project.Run(command, "-c", "redisinfra:deployments.cache.memory.limit=64Mi");
            Assert.True(run.ExitCode == 2, run.ToString());
            MessageAssert.Contains("error: redisinfra:deployments.cache.memory.limit: 64Mi: ... [memory-in-use]", run.Error);
            Assert.Matches($@"{Node}\D+(5\d|6\d)\.\dMi\D+\d+Mi", run.Error);
        }

        Assert.Equal(state, await File.ReadAllTextAsync(project.StateFile));
        await project.Succeeds("up", "-c", "redisinfra:deployments.cache.memory.limit=256Mi");
    }
}
