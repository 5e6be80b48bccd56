using static RedisInfra.Docker.Tests.ChangedStack;

namespace RedisInfra.Docker.Tests;

/// <summary>Containers that lose who they were, or most of those who vote: what holds on the local platform holds here.</summary>
[Collection("real servers")]
public sealed class DockerLossTests
{
    [DockerFact(Effort.Ci)]
    public async Task A_cluster_outlives_an_identity_that_was_cut_to_nothing_and_the_volumes_of_most_primaries()
    {
        await using var checkout = new Checkout(With("{ kind: cluster, shards: 3, replicasPerShard: 1 }", ""), Stack);
        await checkout.Up();
        Fills("cache-shard-2-0");
        Spoil("cache-shard-2-0", ": >/data/nodes.conf");
        await checkout.Up();
        HaveAll("cache-shard-2-0", "cache-shard-2-1");

        foreach (var primary in new[] { PrimaryOf(1), PrimaryOf(2) })
            Spoil(primary, "rm -rf /data/*");
        await checkout.Up();
        HaveAll("cache-shard-2-0", "cache-shard-2-1");
    }

    [DockerFact(Effort.Ci)]
    public async Task Sentinels_that_lost_all_they_knew_amid_a_failover_settle_who_leads()
    {
        await using var checkout = new Checkout(With("{ kind: sentinel, replicas: 1, sentinels: 3 }", ""), Stack);
        await checkout.Up();
        Fills("cache-node-0");
        Assert.Equal("OK", Ask("cache-sentinel-0", "SENTINEL FAILOVER mymaster", port: 26379));
        foreach (var sentinel in new[] { "cache-sentinel-0", "cache-sentinel-1", "cache-sentinel-2" })
            Spoil(sentinel, "rm -rf /data/*");
        await checkout.Up();
        HaveAll("cache-node-0", "cache-node-1");
    }

    private static string PrimaryOf(int shard) => new[] { 0, 1 }.Select(node => FormattableString.Invariant($"cache-shard-{shard}-{node}"))
        .Single(node => Engine.Redis($"change-{node}", node, ["ROLE"])[0] == "master");

    // By another container on the same volume, since this one is dead.
    private static void Spoil(string node, string script)
    {
        Engine.Do("kill", $"change-{node}");
        Engine.Do("run", "--rm", "--network", "none", "--volumes-from", $"change-{node}", "--entrypoint", "sh", TestImage.Name, "-c", script);
    }
}
