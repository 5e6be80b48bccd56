namespace RedisInfra.EndToEnd.Tests;

/// <summary>A cluster slot that an interrupted migration left open.</summary>
public sealed class OpenSlotTests
{
    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Repair_reports_an_open_slot_and_up_closes_it()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: cluster, shards: 3, replicasPerShard: 0 }", ""));
        await project.Succeeds("up", "--skip-drills");
        var owner = await project.RedisCli("cache-shard-0-0", "cache", "CLUSTER", "MYID");
        Assert.Equal("OK", await project.RedisCli("cache-shard-1-0", "cache", "CLUSTER", "SETSLOT", "7", "IMPORTING", owner));

        var repair = await project.Run("repair");
        Assert.Equal(1, repair.ExitCode);
        MessageAssert.Contains("cache-shard-1-0 ... [slot-open]", repair.Output);
        MessageAssert.Contains("[slots-need-update]", repair.Output);

        await project.Succeeds("up", "--skip-drills");
        Assert.DoesNotContain("[7-<-", await project.RedisCli("cache-shard-1-0", "cache", "CLUSTER", "NODES"), StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_scale_out_is_reverted_only_once_the_target_of_its_moving_slot_is_back()
    {
        const string Source = "cache-shard-0-0", Target = "cache-shard-3-0", Slot = "3300";
        static string Stack(int shards) => LocalStacks.Cache(
            $"{{ kind: cluster, shards: {shards}, replicasPerShard: 0 }}", "auth: { enabled: false }\n      persistence: { mode: aof, fsync: always }");
        await using var project = new TestProject(Stack(3));
        Task<string> Ask(string node, params string[] command) => project.RedisCli(node, "cache", command);
        await project.Succeeds("up", "--skip-drills");

        // Only MIGRATE leaves slots open, and a node that hides its atomic migration makes the cluster use it.
        await Ask("cache-shard-1-0", "ACL", "SETUSER", "default", "-cluster|migration");
        await Ask("cache-shard-1-0", "ACL", "SETUSER", "default", "-cluster|getslotmigrations");

        // A key that is too large to move stops the scale-out after the new shard has joined. The test then begins the first move itself.
        await Ask(Source, "SETRANGE", "{06S}large", "30000000", "x");
        project.WriteStack(Stack(4));
        MessageAssert.Contains("[key-too-large]", (await project.Run("up", "--skip-drills")).ToString());
        Assert.Equal("OK", await Ask(Source, "MSET", "{b}moved", "kept", "{b}waiting", "kept"));
        Assert.Equal("OK", await Ask(Target, "CLUSTER", "SETSLOT", Slot, "IMPORTING", await Ask(Source, "CLUSTER", "MYID")));
        Assert.Equal("OK", await Ask(Source, "CLUSTER", "SETSLOT", Slot, "MIGRATING", await Ask(Target, "CLUSTER", "MYID")));
        var port = (await Ask(Target, "CONFIG", "GET", "port")).Split('\n')[1];
        Assert.Equal("OK", await Ask(Source, "MIGRATE", "127.0.0.1", port, "{b}moved", "0", "10000"));
        await Host.Run("sh", project.DeploymentPath("cache", "bin/local.sh"), "crash", project.DeploymentPath("cache", Target));

        project.WriteStack(Stack(3));
        var refused = await project.Run("up", "--skip-drills");
        Assert.Equal(2, refused.ExitCode);
        MessageAssert.Contains($"cache.topology.shards: 3: ... {Target} ... [move-target-down]", refused.Error);

        project.WriteStack(Stack(4));
        MessageAssert.Contains("[key-too-large]", (await project.Run("up", "--skip-drills")).ToString());
        project.WriteStack(Stack(3));
        await project.Succeeds("up", "--skip-drills");
        string[] remaining = [Source, "cache-shard-1-0", "cache-shard-2-0"];
        Assert.Contains("kept\nkept", await Task.WhenAll(remaining.Select(node => Ask(node, "MGET", "{b}moved", "{b}waiting"))));
        Assert.Equal(3, project.ServerIds().Count);
    }
}
