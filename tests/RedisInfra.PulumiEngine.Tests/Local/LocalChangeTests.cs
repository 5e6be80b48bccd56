namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Changes that succeed in one <c>pulumi up</c> and keep every key.</summary>
[Runs(Needs.Isolation)]
public sealed class LocalChangeTests
{
    private const string Replication = "{ kind: replication, replicas: 2 }";

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Replicas_and_sentinels_scale_out_and_in()
    {
        static string Sentinel(int replicas, int sentinels) => LocalCache.StackFile($"{{ kind: sentinel, replicas: {replicas}, sentinels: {sentinels} }}");
        await using var cache = await LocalCache.Deploy(Sentinel(2, 5));

        await cache.Change(Sentinel(2, 3));
        Assert.Equal(6, cache.Project.ServerIds().Count);
        await cache.Change(Sentinel(3, 3));
        await cache.Change(Sentinel(1, 3));

        Assert.Equal(["cache-node-0", "cache-node-1", "cache-sentinel-0", "cache-sentinel-1", "cache-sentinel-2"], cache.NodeDirectories());
        Assert.Equal(5, (await cache.Stack.Outputs())["deployments"]!["cache"]!["nodes"]!.AsArray().Count);
        await cache.Stack.Up("--expect-no-changes");
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Shards_scale_out_and_in_and_a_killed_node_returns_with_a_refresh()
    {
        static string Cluster(int shards) => LocalCache.StackFile($"{{ kind: cluster, shards: {shards}, replicasPerShard: 1 }}");
        await using var cache = await LocalCache.Deploy(Cluster(3));
        var original = cache.NodeDirectories();

        await cache.Change(Cluster(4));
        Assert.Equal(8, cache.Project.ServerIds().Count);

        // One hash tag for each shard. The refused update must not even lower maxmemory.
        const string Fill = "for i = 1, 50 do redis.call('SET', '{' .. ARGV[1] .. '}' .. i, string.rep('x', 100000)) end";
        await Task.WhenAll(
            from node in cache.NodeDirectories()
            from tag in (string[])["k596", "b", "c", "a"]
            select cache.Ask(node, "EVAL", Fill, "1", $"{{{tag}}}", tag));
        cache.Stack.WriteStack(LocalCache.StackFile("{ kind: cluster, shards: 3, replicasPerShard: 1 }", "memory: { maxmemory: 8Mi }"));
        MessageAssert.Contains("topology.shards: 3 ... 8.0Mi ... [shards-too-small]", (await cache.Stack.UpFails()).ToString());
        Assert.NotEqual("maxmemory\n8388608", await cache.Ask(original[0], "config", "get", "maxmemory"));

        await cache.Change(Cluster(3));
        Assert.Equal(original, cache.NodeDirectories());

        await cache.Kill(original[0]);
        await cache.Stack.Up("--refresh");
        Assert.Equal(6, cache.Project.ServerIds().Count);
        await cache.AssertHasAllKeys();
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Memory_persistence_tls_port_and_replicas_change()
    {
        const string Memory = "memory: { limit: 256Mi, maxmemory: 100Mi }", Snapshots = "persistence: { mode: rdb }", Tls = "tls: { enabled: true }";
        await using var cache = await LocalCache.Deploy(LocalCache.StackFile(Replication));

        var project = cache.Stack.WithPulumiOnPath();
        cache.Stack.WriteStack(LocalCache.StackFile(Replication, "memory: { limit: 1 }"));
        await cache.Stack.UpFails();
        Assert.DoesNotContain("the last up failed", (await project.Run("status")).Error, StringComparison.Ordinal);

        cache.Stack.WriteStack(LocalCache.StackFile(Replication, Memory));
        var partial = (await cache.Stack.Fails("up", "--yes", "--target", "**::cache-node-1")).Output;
        MessageAssert.Contains("warning: ... cache-node-2, cache-node-0, cache-form ... Only cache-node-1 ... [partial-update]", partial);
        MessageAssert.Contains("error: ... cache-node-2, cache-node-0, cache-form ... Only cache-node-1 ... [partial-update]", partial);
        Assert.DoesNotContain("are updated", partial, StringComparison.Ordinal);
        var status = await project.Run("status");
        Assert.True(status.ExitCode == 1 && status.Output.Contains("[update-unfinished]", StringComparison.Ordinal), status.ToString());

        await cache.Change(LocalCache.StackFile(Replication, Memory));
        await project.Succeeds("status");
        Assert.Equal("maxmemory\n104857600", await cache.Ask("cache-node-1", "config", "get", "maxmemory"));

        await cache.Change(LocalCache.StackFile(Replication, Memory, Snapshots));
        Assert.Equal("appendonly\nno", await cache.Ask("cache-node-1", "config", "get", "appendonly"));

        await cache.Change(LocalCache.StackFile(Replication, Memory, Snapshots, Tls));
        Assert.Equal("tls-port\n12100", await cache.Ask("cache-node-0", "config", "get", "tls-port"));

        var moved = LocalCache.StackFile(Replication, Memory, Snapshots, Tls).Replace("port: 12100", "port: 12200", StringComparison.Ordinal);
        await cache.Change(moved);
        Assert.Equal("tls-port\n12200", await cache.Ask("cache-node-0", "config", "get", "tls-port"));

        await cache.Change(moved.Replace("replicas: 2", "replicas: 1", StringComparison.Ordinal));
        Assert.Equal(["cache-node-0", "cache-node-1"], cache.NodeDirectories());
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Replacing_the_commands_keeps_the_server_and_its_data_and_destroy_still_removes_them()
    {
        await using var cache = await LocalCache.Deploy(LocalCache.StackFile(LocalCache.Standalone, "persistence: { mode: none }"));
        var servers = cache.Project.ServerIds();

        await cache.Stack.Up("--replace", await cache.Stack.UrnOf("cache-node-0"));
        Assert.Equal(servers, cache.Project.ServerIds());

        await cache.Stack.Up("--replace", await cache.Stack.UrnOf("cache-scripts"), "--replace", await cache.Stack.UrnOf("cache-form"));
        await cache.Stack.Up("--expect-no-changes");
        Assert.Equal(servers, cache.Project.ServerIds());
        await cache.AssertHasAllKeys();

        await cache.Stack.Destroy();
        await cache.Project.LeavesNoProcess();
        Assert.False(Directory.Exists(cache.Project.DeploymentPath("cache", "")));
    }
}
