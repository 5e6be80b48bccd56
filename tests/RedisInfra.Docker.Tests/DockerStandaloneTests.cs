namespace RedisInfra.Docker.Tests;

/// <summary>Replacing a container whose data no other node has.</summary>
public sealed class DockerStandaloneTests
{
    private const string Node = "cache-node-0";
    private const string NeedsReplacement = ", monitoring: { latency: 50ms }";

    [Fact, Runs(Tier.Ci, Needs.Docker)]
    public async Task A_replaced_container_keeps_its_data_without_persistence()
    {
        await using var cache = await CacheStack.DeployAsync(CacheStack.Standalone, "persistence: { mode: none }");
        var before = cache.StartedAt(Node);
        cache.Settings += NeedsReplacement;
        await cache.Up();
        Assert.NotEqual(before, cache.StartedAt(Node));
        cache.AssertHasAllKeys();
    }

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task A_node_that_cannot_save_the_only_copy_is_not_stopped()
    {
        await using var cache = await CacheStack.DeployAsync(CacheStack.Standalone, "persistence: { mode: rdb }");
        cache.Exec(Node, "sh", "-c", "rm -f /data/dump.rdb; mkdir -p /data/dump.rdb/in-the-way");
        cache.Settings += NeedsReplacement;
        Assert.Matches($@"{Node}: .*\[save-failed\]", await cache.RefusedUp());
        Assert.Equal(1, (await cache.Run("restart")).ExitCode);
        Assert.Equal(1, (await cache.Run("destroy", "--yes")).ExitCode);
        cache.AssertHasAllKeys();

        cache.Exec(Node, "rm", "-r", "/data/dump.rdb");
        await cache.Up();
        cache.AssertHasAllKeys();
    }
}
