using System.Security.Cryptography;
using RedisInfra.Docker.Tests;
using RedisInfra.Topology;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The guards that need Docker read real containers and their record.</summary>
[Runs(InParallel = true)]
public sealed class DockerGuardTests
{
    private const int Port = 11310;

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Unsafe_changes_are_refused_and_leave_the_record_as_it_was()
    {
        Requires.That(DockerDaemon.Try("image", "inspect", TestImage.Name) is not null, $"Docker has no image {TestImage.Name}: run tests/images/build.sh");
        var (name, deployed) = ($"g{RandomNumberGenerator.GetHexString(6, lowercase: true)}", Stack(Port));
        string[] List(params string[] words) =>
            DockerDaemon.Do([.. words, "--quiet", "--filter", $"label=redisinfra.stack={name}"]).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        string[] Records() => List("volume", "ls", "--filter", "label=redisinfra.role=record");
        await using var stack = await EngineStack.Init(EngineStack.Pulumi, deployed, name);
        try
        {
            await stack.Deploy(deployed);
            var record = Assert.Single(Records());
            foreach (var shard in Enumerable.Range(0, 4))
                Fill(name, $"cache-shard-{shard}-0", Port + (shard * Layout.PlacesOfShard));

            await stack.AssertVerdicts(
                new("fewer shards than hold the data", Stack(Port, "memory: { maxmemory: 8Mi }", shards: 3), "shards-too-small"),
                new("colliding published ports", Stack(Port - Layout.PlacesOfShard), "port-of-other-node"),
                new("another platform", LocalStacks.Cache("{ kind: standalone }", "", Port + 50), "confirmation-required"));
            await stack.AssertImpacts(new ImpactCase(
                Stack(Port, "redis: { maxclients: 500 }"),
                "redis.maxclients: default → 500",
                "nodes: cache-shard-3-0, cache-shard-2-0, cache-shard-1-0, cache-shard-0-0 restart one at a time",
                "clients: wait while nodes restart, because no replica can take over"));
            Assert.Equal([record], Records());

            await stack.Destroy(deployed);
            Assert.Empty(Records());
        }
        finally
        {
            DockerDaemon.Try(["rm", "--force", "--volumes", .. List("ps", "--all")]);
            DockerDaemon.Try(["network", "rm", .. List("network", "ls")]);
            DockerDaemon.Try(["volume", "rm", .. List("volume", "ls")]);
        }
    }

    /// <summary>Writes 5 MB under each of four hash tags. The node refuses the three that belong to other shards.</summary>
    private static void Fill(string stack, string node, int port)
    {
        const string Script = "for i = 1, 50 do redis.call('SET', KEYS[1] .. i, string.rep('x', 100000)) end";
        string[] tags = ["k596", "b", "c", "a"];
        DockerDaemon.Redis($"{stack}-{node}", node, tags.Select(tag => $"EVAL \"{Script}\" 1 {{{tag}}}"), port);
    }

    private static string Stack(int port, string setting = "", int shards = 4) => $$"""
        config:
          redisinfra:deployments:
            cache:
              topology: { kind: cluster, shards: {{shards}}, replicasPerShard: 0 }
              platform: { kind: docker, image: "{{TestImage.Name}}", subnet: 10.128.0.0/11, hostPorts: true }
              networking: { port: {{port}} }
              {{setting}}
        """;
}
