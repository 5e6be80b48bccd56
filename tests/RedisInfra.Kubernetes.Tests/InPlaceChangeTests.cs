namespace RedisInfra.Kubernetes.Tests;

/// <summary>Changes that don't replace the running pods.</summary>
public sealed class InPlaceChangeTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    [ClusterFact]
    public Task What_redis_takes_while_it_runs_is_applied_without_a_restart() => shared.OnAsync(Stacks.Sentinel, async cluster =>
    {
        var addresses = cluster.Pods.Select(p => p.Ip).ToList();
        await cluster.ApplyAsync(Stacks.Of(Stacks.Sentinel, "memory: { policy: allkeys-lru, limit: 128Mi }, persistence: { fsync: always }, failover: { downAfter: 4s }"));
        await cluster.RunJobsAsync();
        Assert.Equal(addresses, cluster.Pods.Select(p => p.Ip));
        foreach (var pod in cluster.PodsOf("data-node"))
        {
            Assert.Contains("allkeys-lru", await pod.OperatorAsync("CONFIG", "GET", "maxmemory-policy"));
            Assert.Contains("always", await pod.OperatorAsync("CONFIG", "GET", "appendfsync"));
        }

        foreach (var pod in cluster.PodsOf("data-sentinel"))
            Assert.Contains("down-after-milliseconds\n4000", await pod.OperatorAsync("SENTINEL", "MASTER", "mymaster"));
    });

    [ClusterFact]
    public Task Replicas_come_and_go_in_place() => shared.OnAsync(Stacks.Sentinel, keep: false, test: async cluster =>
    {
        var client = new Client(cluster);
        await client.WriteAsync(1, 20);
        await cluster.ApplyAsync(Stacks.Of("{ kind: sentinel, replicas: 3, sentinels: 3 }"));
        await cluster.UntilReadyAsync();
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        await cluster.ApplyAsync(Stacks.Of("{ kind: sentinel, replicas: 1, sentinels: 3 }"));
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
    });

    [ClusterFact(Effort.Thorough)]
    public async Task A_cluster_grows_by_a_shard_and_gives_it_up_again_once_it_is_drained()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Cluster);
        var client = new Client(cluster);
        await client.WriteAsync(1, 50);
        await cluster.ApplyAsync(Stacks.Of("{ kind: cluster, shards: 4, replicasPerShard: 1 }"));
        await cluster.UntilReadyAsync();
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();

        await cluster.ApplyAsync(Stacks.Of(Stacks.Cluster, platform: "drainingShards: 1"));
        await cluster.RunJobsAsync();
        await cluster.ApplyAsync(Stacks.Of(Stacks.Cluster));
        await cluster.DeleteAsync("data-shard-3");
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
    }
}
