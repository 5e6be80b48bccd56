using static RedisInfra.Docker.Tests.ChangedStack;

namespace RedisInfra.Docker.Tests;

/// <summary>Changes of the server's version under data.</summary>
[Collection("real servers")]
public sealed class DockerVersionTests
{
    private const string Redis7 = "redisinfra-test/redis:7.0";

    [DockerFact(Redis8, Effort.Ci)]
    public async Task A_later_version_is_tried_on_a_replica_takes_the_data_over_and_an_earlier_one_is_refused()
    {
        const string Topology = "{ kind: sentinel, replicas: 1, sentinels: 3 }";
        await using var checkout = new Checkout(With(Topology, "", Redis7), Stack);
        await checkout.Up();
        Fills("cache-node-0");

        checkout.WriteStack(With(Topology, "", Redis8));
        await checkout.Succeeds("up", "--canary");
        Assert.Equal([Redis7, Redis8], ImagesOf("cache-node-0", "cache-node-1"));
        HaveAll("cache-node-0", "cache-node-1");
        checkout.WriteStack(With(Topology, "", Redis7));
        await checkout.Up();
        Assert.Equal([Redis7, Redis7], ImagesOf("cache-node-0", "cache-node-1"));
        HaveAll("cache-node-0", "cache-node-1");

        foreach (var later in new[] { "redisinfra-test/valkey:8.1", Redis8 })
        {
            checkout.WriteStack(With(Topology, "", later));
            await checkout.Up();
            HaveAll("cache-node-0", "cache-node-1");
        }

        var running = StartedAt("cache-node-0", "cache-node-1");
        checkout.WriteStack(With(Topology, "", Redis7));
        var refused = await checkout.Run("up", "--skip-drills");
        Assert.Equal(1, refused.ExitCode);
        Assert.Contains("go back to that version", refused.Output + refused.Error, StringComparison.Ordinal);
        Assert.Equal(running, StartedAt("cache-node-0", "cache-node-1"));
        HaveAll("cache-node-0", "cache-node-1");
    }

    [DockerFact(Redis8, Effort.Thorough)]
    public async Task An_upgrade_that_is_killed_again_and_again_is_ended_by_the_next_run()
    {
        const string Topology = "{ kind: sentinel, replicas: 1, sentinels: 3 }";
        var seed = Environment.TickCount; // other moments in each run
        var random = new Random(seed);
        await using var checkout = new Checkout(With(Topology, "", Redis7), Stack);
        await checkout.Up();
        Fills("cache-node-0");

        checkout.WriteStack(With(Topology, "", Redis8));
        for (var i = 0; i < 4; i++)
            await checkout.KilledAfter(TimeSpan.FromMilliseconds(random.Next(2_000, 7_000)), "up", "--skip-drills");
        var ended = await checkout.Run("up", "--skip-drills");

        Assert.True(ended.ExitCode == 0, $"seed {seed}: {ended}");
        Assert.Equal([Redis8, Redis8], ImagesOf("cache-node-0", "cache-node-1"));
        HaveAll("cache-node-0", "cache-node-1");
    }

    private static IEnumerable<string> ImagesOf(params string[] nodes) =>
        from node in nodes
        let image = Engine.Do("inspect", "--format", "{{.Image}}", $"change-{node}")
        select new[] { Redis7, Redis8 }.Single(name => Engine.Do("image", "inspect", "--format", "{{.Id}}", name) == image);
}
