namespace RedisInfra.EndToEnd.Tests;

/// <summary>Manual changes to a server are reported by name and reverted by the next update.</summary>
public sealed class DriftTests
{
    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("{ kind: sentinel, replicas: 1, sentinels: 3 }", "cache-node-1")]
    [ThoroughData("{ kind: cluster, shards: 3, replicasPerShard: 0 }", "cache-shard-1-0")]
    public async Task Drift_is_reported_and_then_reverted_by_up(string topology, string node)
    {
        await using var project = new TestProject(LocalStacks.Cache(topology, ""));
        await project.Up();
        Assert.Equal(0, (await project.Run("drift")).ExitCode);

        Assert.Equal("OK", await project.RedisCli(node, "cache", "CONFIG", "SET", "maxmemory-policy", "allkeys-random"));
        Assert.Equal("OK", await project.RedisCli(node, "cache", "CONFIG", "SET", "appendonly", "no"));
        Assert.Equal("OK", await project.RedisCli(node, "cache", "ACL", "SETUSER", "default", "+flushall"));
        var drift = await project.Run("drift");
        Assert.True(drift.ExitCode == 3, drift.ToString());
        string[] expected = ["maxmemory-policy noeviction ... [setting-differs]", "appendonly yes ... [setting-differs]", "default ... [user-differs]"];
        foreach (var facts in expected)
            MessageAssert.Contains(facts, drift.Output);

        // The stack file leaves this directive at its default, so the update keeps what someone has set.
        Assert.Equal("OK", await project.RedisCli(node, "cache", "CONFIG", "SET", "maxclients", "7700"));
        await project.Up();
        Assert.Equal("OK", await project.RedisCli(node, "cache", "CONFIG", "SET", "protected-mode", "no", "replica-priority", "7"));
        drift = await project.Run("drift");
        Assert.True(drift.ExitCode == 3, drift.ToString());
        foreach (var change in new[] { "maxclients ... 7700", "protected-mode ... no", "replica-priority ... 7" })
            MessageAssert.Contains($"{node} ... {change} ... [unplanned-directive]", drift.Output);
        Assert.DoesNotContain("-differs]", drift.Output, StringComparison.Ordinal);

        await project.Succeeds("restart", "--node", node);
        Assert.Equal(0, (await project.Run("drift")).ExitCode);
    }
}
