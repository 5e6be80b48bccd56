using RedisInfra.Docker.Tests;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Changes, crashes and interruptions of Docker deployments under the Pulumi engine.</summary>
[Runs(InParallel = true)]
public sealed class DockerUpdateTests
{
    private const string Standalone = "{ kind: standalone }";
    private const string Node = "cache-node-0";
    private const string Refusal = "[owned-by-other-engine]";

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Replicas_and_sentinels_scale_in_with_one_update_and_failed_nodes_return()
    {
        await using var cache = await DockerCache.Init(DockerCache.StackFile("{ kind: sentinel, replicas: 2, sentinels: 5 }"));
        await cache.Deploy();

        cache.Stack.WriteStack(DockerCache.StackFile("{ kind: sentinel, replicas: 2, sentinels: 5 }", "redis: { timeout: 300 }"));
        MessageAssert.Contains("cache-form ... [partial-update]", (await cache.Stack.UpFails("--target", "**::cache-files")).Output);

        await cache.Change(DockerCache.StackFile("{ kind: sentinel, replicas: 1, sentinels: 3 }"));
        string[] planned = [Node, "cache-node-1", "cache-sentinel-0", "cache-sentinel-1", "cache-sentinel-2"];
        Assert.Equal(planned, cache.Running());

        DockerDaemon.Do("kill", cache.Container(Node));
        DockerDaemon.Do("pause", cache.Container("cache-sentinel-1"));
        DockerDaemon.Do("network", "disconnect", cache.Container("cache"), cache.Container("cache-sentinel-2"));
        await cache.Stack.Up();
        Assert.Equal(planned, cache.Running());
        await cache.AssertHasAllKeys();

        await cache.Stack.Destroy();
        Assert.Empty(cache.Leftovers());
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task The_primary_is_replaced_only_after_its_replicas_long_sync()
    {
        var file = DockerCache.StackFile("{ kind: replication, replicas: 1 }", SlowSync.Persistence);
        await using var cache = await DockerCache.Init(file);
        await cache.Deploy();
        SlowSync.Prepare(cache.Container(Node));

        await cache.Change($"{file}\n      {SlowSync.RestartingChange}");

        SlowSync.AssertTookOver(cache.Container("cache-node-1"));
        await cache.Stack.Up("--expect-no-changes");
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Shards_scale_in_with_one_update()
    {
        await using var cache = await DockerCache.Init(DockerCache.StackFile("{ kind: cluster, shards: 4, replicasPerShard: 0 }"));
        await cache.Deploy();

        await cache.Change(DockerCache.StackFile("{ kind: cluster, shards: 3, replicasPerShard: 0 }"));

        Assert.Equal(3, cache.Running().Length);
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Replacing_resources_keeps_the_data_and_destroy_succeeds_when_everything_is_gone()
    {
        await using var cache = await DockerCache.Init(DockerCache.StackFile(Standalone, "persistence: { mode: none }"));
        await cache.Deploy();
        var urns = (await cache.Stack.Resources()).Select(resource => (string)resource["urn"]!).ToList();

        await cache.Stack.Up("--replace", urns.Single(urn => urn.EndsWith($"::{Node}", StringComparison.Ordinal)));
        var starts = cache.StartTimes();
        await cache.Stack.Up([.. urns.Where(urn => urn.Contains("command:local:Command::")).SelectMany(urn => new[] { "--replace", urn })]);
        await cache.Stack.Succeeds("up", "--yes", "--refresh", "--expect-no-changes");
        Assert.Equal(starts, cache.StartTimes());
        await cache.AssertHasAllKeys();

        cache.RemoveWithDocker();
        await cache.Stack.Destroy();
        Assert.Empty(cache.Leftovers());
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Destroy_leaves_nothing_after_an_interrupted_create()
    {
        await using var cache = await DockerCache.Init(DockerCache.StackFile("{ kind: replication, replicas: 1 }"));
        var up = await cache.Stack.Start("up", "--yes", "--skip-preview").InterruptWhen(() => cache.Running().Contains("cache-node-1"));
        Assert.NotEqual(0, up.ExitCode);

        // After one Ctrl-C the provider finishes its create. A second Ctrl-C would leave the container out of the state, which this imitates.
        await cache.Stack.Succeeds("state", "delete", await cache.Stack.UrnOf("cache-node-1"), "--target-dependents", "--yes");
        Assert.Contains("cache-node-1", cache.Running());
        await cache.Stack.Destroy();

        Assert.Empty(cache.Leftovers());
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Each_engine_refuses_the_nodes_of_the_other()
    {
        var file = DockerCache.StackFile(Standalone);
        await using var cache = await DockerCache.Init(file);
        var project = cache.Stack.Project;
        project.WriteStack(file); // without Pulumi's salt, which would ask for the passphrase
        await project.Up();
        var starts = cache.StartTimes();

        Assert.Contains(Refusal, (await cache.Stack.UpFails()).Output);
        await cache.Stack.Destroy();
        Assert.Equal(starts, cache.StartTimes());

        project.WriteStack(file);
        await project.Succeeds("destroy", "--yes");
        await cache.Deploy();
        project.WriteStack(file);
        Assert.Contains(Refusal, (await project.Run("up")).Error);
        await cache.AssertHasAllKeys();
    }
}
