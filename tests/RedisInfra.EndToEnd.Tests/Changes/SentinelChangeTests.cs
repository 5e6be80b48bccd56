namespace RedisInfra.EndToEnd.Tests;

/// <summary>Adding sentinels to a running deployment and removing them, in one update each, whichever node is the primary.</summary>
public sealed class SentinelChangeTests
{
    private const string Fill = "for i = 1, 1000 do redis.call('SET', 'key-' .. i, i) end";

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Sentinels_are_added_and_removed_after_a_failover()
    {
        await using var project = new TestProject(StackWith("{ kind: replication, replicas: 2 }"));
        await project.Up();
        await project.RedisCli("cache-node-0", "cache", "EVAL", Fill, "0");
        await project.RedisCli("cache-node-0", "cache", "FAILOVER", "TO", "127.0.0.1", "12102");

        project.WriteStack(StackWith("{ kind: sentinel, replicas: 2, sentinels: 3 }"));
        await project.Up();
        project.WriteStack(StackWith("{ kind: replication, replicas: 2 }"));
        await project.Up();

        foreach (var node in Enumerable.Range(0, 3))
            Assert.Equal("1000", await project.RedisCli($"cache-node-{node}", "cache", "DBSIZE"));
    }

    private static string StackWith(string topology) => $$"""
        config:
          redisinfra:deployments:
            cache:
              topology: {{topology}}
              platform: { kind: local }
              failover: { downAfter: 2s }
              networking: { port: 12100 }
        """;
}
