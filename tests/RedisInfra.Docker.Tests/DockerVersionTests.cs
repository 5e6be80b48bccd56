namespace RedisInfra.Docker.Tests;

/// <summary>Changing the server version of a deployment that holds data.</summary>
public sealed class DockerVersionTests
{
    private const string Redis7 = "redisinfra-test/redis:7.0";
    private const string Redis8 = "redisinfra-test/redis:8";
    private const string Valkey8 = "redisinfra-test/valkey:8.1";

    [Fact, Runs(Tier.Thorough, Needs.Docker, Redis7, Redis8, Valkey8)]
    public async Task An_upgrade_starts_with_a_canary_replica_and_keeps_the_data_and_a_downgrade_is_refused()
    {
        await using var cache = await CacheStack.DeployAsync(CacheStack.Replication, image: Redis7);
        cache.Image = Redis8;
        await cache.Succeeds("up", "--canary");
        AssertImagesAndKeys(cache, Redis7, Redis8);

        foreach (var image in new[] { Redis7, Valkey8, Redis8 })
        {
            cache.Image = image;
            await cache.Up();
            AssertImagesAndKeys(cache, image, image);
        }

        cache.Image = Redis7;
        Assert.Contains("[data-too-new]", await cache.RefusedUp(), StringComparison.Ordinal);
        cache.AssertHasAllKeys();
    }

    [Fact, Runs(Tier.Thorough, Needs.Docker, Redis7, Redis8)]
    public async Task A_repeatedly_killed_upgrade_is_finished_by_the_next_run()
    {
        int[] delays = [.. Enumerable.Range(0, 4).Select(_ => Random.Shared.Next(2_000, 7_000))];
        await using var cache = await CacheStack.DeployAsync(CacheStack.Sentinel, image: Redis7);

        cache.Image = Redis8;
        foreach (var delay in delays)
            await cache.SyncStackFile().KilledAfter(TimeSpan.FromMilliseconds(delay), "up", "--skip-drills");
        var lastUp = await cache.Run("up", "--skip-drills");

        Assert.True(lastUp.ExitCode == 0, $"killed after {string.Join(", ", delays)} ms: {lastUp}");
        AssertImagesAndKeys(cache, Redis8, Redis8);
    }

    /// <summary>Asserts each data node's image, and that the nodes have all keys.</summary>
    private static void AssertImagesAndKeys(CacheStack cache, params string[] images)
    {
        Assert.Equal(
            DockerDaemon.Do(["image", "inspect", "--format", "{{.Id}}", .. images]),
            DockerDaemon.Do(["inspect", "--format", "{{.Image}}", .. cache.DataNodes.Select(cache.Container)]));
        cache.AssertHasAllKeys();
    }
}
