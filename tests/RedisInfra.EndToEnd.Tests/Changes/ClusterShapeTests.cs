using System.Globalization;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Adding and removing replicas in a cluster.</summary>
public sealed class ClusterShapeTests
{
    private const int Keys = 300;

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Replicas_are_added_and_removed_without_restarting_the_primaries()
    {
        await using var project = new TestProject(StackWith(replicas: 1));
        await project.Up();
        for (var key = 0; key < Keys; key++)
            await project.RedisCli("cache-shard-0-0", "cache", "-c", "SET", $"key-{key.ToString(CultureInfo.InvariantCulture)}", "value");
        var runIds = await RunIds(project);

        foreach (var replicas in new[] { 0, 1 })
        {
            project.WriteStack(StackWith(replicas));
            await project.Up();
            var sizes = await Task.WhenAll(Enumerable.Range(0, 3).Select(shard => project.RedisCli($"cache-shard-{shard}-0", "cache", "DBSIZE")));
            Assert.Equal(Keys, sizes.Sum(size => int.Parse(size, CultureInfo.InvariantCulture)));
            Assert.Equal(runIds, await RunIds(project));
        }
    }

    private static Task<string[]> RunIds(TestProject project) => Task.WhenAll(Enumerable.Range(0, 3).Select(async shard =>
    {
        var info = await project.RedisCli($"cache-shard-{shard}-0", "cache", "INFO", "server");
        return info.Split('\n').Single(line => line.StartsWith("run_id:", StringComparison.Ordinal));
    }));

    private static string StackWith(int replicas) => $$"""
        config:
          redisinfra:deployments:
            cache:
              topology: { kind: cluster, shards: 3, replicasPerShard: {{replicas}} }
              platform: { kind: local }
              failover: { nodeTimeout: 2s }
              networking: { port: 12100 }
        """;
}
