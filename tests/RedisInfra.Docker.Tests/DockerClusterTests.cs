namespace RedisInfra.Docker.Tests;

/// <summary>Changes and damage to a Redis Cluster.</summary>
public sealed class DockerClusterTests
{
    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task A_cluster_survives_an_empty_nodes_conf_and_losing_the_volumes_of_most_primaries()
    {
        await using var cache = await CacheStack.DeployAsync(CacheStack.Cluster);
        cache.Damage("cache-shard-2-0", ": >/data/nodes.conf");
        await cache.Up();
        cache.AssertHasAllKeys();

        string PrimaryOf(string shard) => new[] { $"{shard}-0", $"{shard}-1" }.Single(cache.IsPrimary);
        foreach (var primary in new[] { PrimaryOf("cache-shard-1"), PrimaryOf("cache-shard-2") })
            cache.Damage(primary, "rm -rf /data/*");
        await cache.Up();
        cache.AssertHasAllKeys();
    }

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task Replicas_are_added_and_removed_and_a_damaged_node_resyncs_from_its_peer()
    {
        await using var cache = await CacheStack.DeployAsync(CacheStack.Cluster);
        foreach (var topology in new[] { "{ kind: cluster, shards: 3, replicasPerShard: 2 }", CacheStack.Cluster })
        {
            cache.Topology = topology;
            await cache.Up();
            cache.AssertHasAllKeys();
        }

        cache.Damage("cache-shard-2-1", "for file in /data/appendonlydir/*.base.*; do dd if=/dev/zero of=\"$file\" bs=64 count=1 seek=1 conv=notrunc; done");
        await cache.Up();
        cache.AssertHasAllKeys();
        Assert.NotEmpty(cache.Exec("cache-shard-2-1", "sh", "-c", "ls -d /data/damaged-*"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task Reverting_a_scale_out_keeps_the_keys_of_a_moving_slot_whose_target_is_down()
    {
        const string Source = "cache-shard-0-0", Target = "cache-shard-3-0", Four = "{ kind: cluster, shards: 4, replicasPerShard: 1 }";
        await using var cache = await CacheStack.DeployAsync(CacheStack.Cluster, "auth: { enabled: false }, persistence: { mode: aof, fsync: always }");
        async Task AssertFails(string topology, int exitCode, string code)
        {
            cache.Topology = topology;
            var result = await cache.Run("up", "--skip-drills");
            MessageAssert.Contains(code, result.ToString());
            Assert.Equal(exitCode, result.ExitCode);
        }

        // Only MIGRATE leaves slots open, and a node that hides its atomic migration makes the cluster use it.
        cache.Redis("cache-shard-1-0", ["ACL SETUSER default -cluster|migration", "ACL SETUSER default -cluster|getslotmigrations"]);

        // A key that is too large to move stops the scale-out after the new shard has joined. The test then begins the first move itself.
        cache.Ask(Source, "SETRANGE {06S}large 27000000 x");
        await AssertFails(Four, 1, "[key-too-large]");
        Assert.Equal("OK", cache.Ask(Source, "SET {b}moved kept"));
        Assert.Equal("OK", cache.Ask(Target, $"CLUSTER SETSLOT 3300 IMPORTING {cache.Ask(Source, "CLUSTER MYID")}"));
        Assert.Equal("OK", cache.Ask(Source, $"CLUSTER SETSLOT 3300 MIGRATING {cache.Ask(Target, "CLUSTER MYID")}"));
        var address = DockerDaemon.Do("inspect", "--format", "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}", cache.Container(Target)).Trim();
        Assert.Equal("OK", cache.Ask(Source, $"MIGRATE {address} 6379 {{b}}moved 0 10000"));
        cache.Kill("cache-shard-3-1");
        cache.Kill(Target);
        await AssertFails(CacheStack.Cluster, 2, "[move-target-down]");

        // Without the source, the preflight cannot see the open slot, and form refuses instead.
        cache.Kill("cache-shard-0-1");
        cache.Kill(Source);
        await AssertFails(CacheStack.Cluster, 1, "[move-target-down]");

        await AssertFails(Four, 1, "[key-too-large]");
        cache.Topology = CacheStack.Cluster;
        await cache.Up();
        string[] primaries = [Source, "cache-shard-0-1", "cache-shard-1-0", "cache-shard-2-0"];
        Assert.Contains("kept", primaries.Select(node => cache.Ask(node, "GET {b}moved")));
    }
}
