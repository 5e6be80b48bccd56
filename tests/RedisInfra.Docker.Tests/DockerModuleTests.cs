using static RedisInfra.Docker.Tests.ChangedStack;

namespace RedisInfra.Docker.Tests;

/// <summary>A module of the image, under data.</summary>
[Collection("real servers")]
public sealed class DockerModuleTests
{
    private const string Image = "redisinfra-test/notes:8.0";
    private const string Topology = "{ kind: replication, replicas: 1 }";

    [DockerFact(Redis8, Effort.Ci)]
    public async Task It_goes_with_its_image_only_after_its_keys_and_until_then_nobody_stops()
    {
        await using var checkout = new Checkout(With(Topology, "modules: [/notes.so]", Image), Stack);
        await NotesModule.BuildIn(checkout.Root);
        await File.WriteAllTextAsync(Path.Combine(checkout.Root, "Dockerfile"), $"FROM {Redis8}\nCOPY --chown=999 notes.so /\n");
        Engine.Do("build", "--tag", Image, checkout.Root);
        await checkout.Up();
        Fills("cache-node-0");
        Assert.Equal("OK", Ask("cache-node-0", "NOTE.SET note text"));
        var running = StartedAt("cache-node-0", "cache-node-1");

        checkout.WriteStack(With(Topology, "", Redis8));
        Assert.Contains("delete the keys of what goes", (await checkout.Run("up", "--skip-drills")).Error, StringComparison.Ordinal);
        Assert.Equal(running, StartedAt("cache-node-0", "cache-node-1"));

        Assert.Equal("1", Ask("cache-node-0", "DEL note"));
        await checkout.Up();
        HaveAll("cache-node-0", "cache-node-1");
    }
}
