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
    public async Task A_node_with_an_empty_configuration_waits_until_up_repairs_it()
    {
        await using var cache = await CacheStack.DeployAsync(CacheStack.Standalone);
        var container = cache.Container(Node);
        DockerDaemon.Do(
            "run", "--rm", "--network", "none", "--user", "0", "--volumes-from", cache.Container("cache-files"), "--entrypoint", "sh", cache.Image,
            "-c", $": >/redisinfra/nodes/{Node}/conf/redis.conf");
        DockerDaemon.Do("restart", container);
        await Poll.UntilAsync(
            30,
            () => Task.FromResult(DockerDaemon.Do("exec", container, "sh", "-c", "sh /redisinfra/bin/node.sh start 2>&1 || :")),
            output => output.Contains("[config-incomplete]", StringComparison.Ordinal));

        await cache.Up();
        cache.AssertHasAllKeys();
        await cache.Succeeds("preview", "--detailed-exitcode");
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
