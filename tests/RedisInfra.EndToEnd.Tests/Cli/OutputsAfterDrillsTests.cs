namespace RedisInfra.EndToEnd.Tests;

/// <summary>What the preview and the update report agrees with a plain client that has only the outputs.</summary>
public sealed class OutputsAfterDrillsTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Drills_are_announced_and_the_first_node_is_the_primary_after_them_and_after_a_failover()
    {
        await using var project = new TestProject(Stack(cache: "noeviction", other: "noeviction"));
        MessageAssert.Contains("graceful drill", (await project.Succeeds("up")).Output);
        Assert.Equal("OK", await WriteToFirstNodeAsync(project));

        var outputs = await project.Succeeds("outputs");
        MessageAssert.Contains("cache.nodes[0].role = primary (planned)", outputs.Output);

        project.WriteStack(Stack(cache: "allkeys-lru", other: "noeviction"));
        var preview = (await project.Succeeds("preview")).Output;
        MessageAssert.Contains("graceful drill", preview);
        Assert.DoesNotContain("not affected", preview, StringComparison.Ordinal);

        var servers = project.ServerIds();
        project.WriteStack(Stack(cache: "noeviction", other: "allkeys-lru"));
        Assert.DoesNotContain("graceful drill", (await project.Succeeds("up")).Output, StringComparison.Ordinal);
        Assert.Equal(servers, project.ServerIds());

        var failover = await project.Succeeds("failover", "--node", "cache-node-1", "--yes");
        MessageAssert.Contains("cache-node-1 is the primary ... REDIS_URL ... takes the role back", failover.Output.ReplaceLineEndings(" "));
        await Eventually.PollAsync(
            async () => await WriteToFirstNodeAsync(project) == "OK",
            TimeSpan.FromMinutes(3),
            TimeSpan.FromSeconds(1),
            () => Task.FromResult("the first node did not take its role back"));

        var log = (await project.Succeeds("logs", "cache", "--lines", "1000")).Output;
        Assert.Matches(@"(?ms)^cache-node-1 +\| [^\n]* the graceful drill begins$.* the graceful drill has ended$", log);
        Assert.DoesNotContain("other-node-0", log, StringComparison.Ordinal);
    }

    private static Task<string> WriteToFirstNodeAsync(TestProject project) =>
        project.RedisCli("cache-node-0", "cache", "SET", "order", "paid");

    private static string Stack(string cache, string other) => $$"""
        config:
          redisinfra:verification: { drills: [graceful], {{NoBudget.Setting}} }
          redisinfra:defaults: { platform: { kind: local } }
          redisinfra:deployments:
            cache:
              topology: { kind: sentinel, replicas: 1 }
              networking: { port: 12100, sentinelPort: 12190 }
              memory: { policy: {{cache}} }
            other: { topology: { kind: standalone }, networking: { port: 12200 }, memory: { policy: {{other}} } }
        """;
}
