namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Changes that succeed in one <c>pulumi up</c> and keep every key.</summary>
[Runs(Needs.Isolation)]
public sealed class LocalChangeTests
{
    private const string Replication = "{ kind: replication, replicas: 2 }";

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task A_targeted_update_is_unfinished_until_a_full_one_which_may_change_many_settings()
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

        var changed = LocalCache.StackFile("{ kind: replication, replicas: 1 }", Memory, Snapshots, Tls);
        await cache.Change(changed.Replace("port: 12100", "port: 12200", StringComparison.Ordinal));
        await project.Succeeds("status");
        Assert.Equal("maxmemory\n104857600", await cache.Ask("cache-node-0", "config", "get", "maxmemory"));
        Assert.Equal("appendonly\nno", await cache.Ask("cache-node-1", "config", "get", "appendonly"));
        Assert.Equal("tls-port\n12200", await cache.Ask("cache-node-0", "config", "get", "tls-port"));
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
