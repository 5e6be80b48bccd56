namespace RedisInfra.Kubernetes.Tests;

/// <summary>Planned operations while a client writes: a rollout and a password rotation.</summary>
public sealed class RolloutTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    // First in this class: the count of switchovers holds only while the planned primaries are the primaries.
    [ClusterTheory]
    [InlineData(Stacks.Sentinel)]
    [ThoroughData(Stacks.Replication)]
    [ThoroughData(Stacks.Cluster)]
    public Task A_rollout_loses_no_write_and_hands_over_once_for_each_primary(string topology) => shared.OnAsync(topology, async cluster =>
    {
        var client = new Client(cluster);
        var before = await cluster.FailoversAsync();
        Assert.InRange(await client.WriteWhileAsync(() => Task.WhenAll(
            cluster.Manifests.Of("StatefulSet").Select(s => cluster.RollAsync(Manifests.NameOf(s))))), 20, int.MaxValue);
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
        if (topology != Stacks.Replication)
            Assert.Equal(Stacks.PrimariesOf(topology), await cluster.FailoversAsync() - before);
    });

    [ClusterFact]
    public Task Passwords_are_changed_while_pods_and_clients_go_on_and_the_former_ends_with_the_next_change() => shared.OnAsync(Stacks.Sentinel, keep: false, test: async cluster =>
    {
        var addresses = cluster.Pods.Select(p => p.Ip).ToList();
        var client = new Client(cluster);
        await client.WriteWhileAsync(async () =>
        {
            await cluster.ApplyAsync(Stacks.Of(Stacks.Sentinel, "memory: { limit: 128Mi }, auth: { rotation: 1 }"));
            await cluster.RunJobsAsync();
        });
        await client.HasAllAsync();
        var second = new Client(cluster);
        Assert.NotEqual(client.Password, second.Password);

        await cluster.ApplyAsync(Stacks.Of(Stacks.Sentinel, "memory: { limit: 128Mi }, auth: { rotation: 2 }"));
        await cluster.RunJobsAsync();
        var primary = await second.PrimaryAsync();
        Assert.Equal("PONG", await second.AskAsync(primary, "PING"));
        Assert.Contains("NOAUTH", await client.AskAsync(primary, "PING"), StringComparison.Ordinal);
        Assert.Equal(addresses, cluster.Pods.Select(p => p.Ip));

        // Replicas that have to log in again can do so.
        var pod = await second.PrimaryPodAsync();
        await pod.OperatorAsync("CLIENT", "KILL", "TYPE", "replica");
        await Poll.UntilAsync(60, () => pod.OperatorAsync("INFO", "replication"), info => info.Contains("connected_slaves:2", StringComparison.Ordinal));
        await cluster.UntilFormedAsync();
    });
}
