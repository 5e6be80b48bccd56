namespace RedisInfra.Kubernetes.Tests;

/// <summary>Pods that are lost without warning, as with their Kubernetes node.</summary>
public sealed class OutageTests
{
    [ClusterTheory]
    [InlineData(Stacks.Sentinel)]
    [ThoroughData(Stacks.Standalone)]
    [ThoroughData(Stacks.Replication)]
    [ThoroughData(Stacks.Cluster)]
    public async Task A_deployment_whose_pods_are_all_lost_at_once_comes_back_with_its_data(string topology)
    {
        // With TLS, so that this also covers encrypted connections between pods and from a client to a Service.
        await using var cluster = await Stacks.UpAsync(topology, Stacks.Tls);
        var client = new Client(cluster);
        await client.WriteAsync(1, 30);
        await Task.WhenAll(cluster.Pods.Select(p => p.LoseAsync()));
        await Task.WhenAll(cluster.Pods.Select(p => p.StartAsync()));
        await cluster.UntilReadyAsync();
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
        await client.WriteAsync(31, 40);
    }

    [ClusterTheory]
    [InlineData(Stacks.Replication)]
    [ThoroughData(Stacks.Sentinel)]
    [ThoroughData(Stacks.Cluster)]
    public async Task Pods_that_come_back_with_each_others_addresses_find_each_other(string topology)
    {
        await using var cluster = await Stacks.UpAsync(topology);
        var client = new Client(cluster);
        await client.WriteAsync(1, 30);
        await Task.WhenAll(cluster.Pods.Select(p => p.LoseAsync()));
        var addresses = cluster.Pods.Select(p => p.Ip).ToList();
        await Task.WhenAll(cluster.Pods.Select((p, i) => p.StartAsync(addresses[(i + 1) % addresses.Count])));
        await cluster.UntilReadyAsync();
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
    }

    [ClusterFact(Effort.Thorough)]
    public async Task A_lost_primary_whose_name_nobody_can_look_up_is_replaced()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Sentinel);
        var client = new Client(cluster);
        await client.WriteAsync(1, 20);
        var primary = await client.PrimaryAsync();
        await (await client.PrimaryPodAsync()).LoseAsync();
        await UntilReplacedAsync(client, primary);
        await client.HasAllAsync();
    }

    [ClusterFact(Effort.Thorough)]
    public async Task A_sentinel_and_the_primary_lost_together_leave_a_quorum_that_fails_over()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Sentinel);
        var client = new Client(cluster);
        var primary = await client.PrimaryAsync();
        await Task.WhenAll((await client.PrimaryPodAsync()).LoseAsync(), cluster["data-sentinel-2"].LoseAsync());
        await UntilReplacedAsync(client, primary);
    }

    [ClusterFact(Effort.Thorough)]
    public async Task No_host_keeps_the_majority_of_a_clusters_primaries()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Cluster, hostOf: pod => pod.EndsWith("-0", StringComparison.Ordinal) ? "one" : $"other-of-{pod}");
        var client = new Client(cluster);
        await client.WriteAsync(1, 20);
        var hosts = new List<string>();
        await Poll.UntilAsync(
            180,
            async () =>
            {
                hosts.Clear();
                foreach (var pod in cluster.Pods)
                {
                    if ((await pod.OperatorAsync("INFO", "replication")).Contains("role:master", StringComparison.Ordinal))
                        hosts.Add(cluster.HostOf(pod.Name));
                }

                return hosts.Count == 3 && hosts.Count(h => h == "one") <= 1;
            },
            () => Task.FromResult($"primaries are on {string.Join(", ", hosts)}"));
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
    }

    private static Task UntilReplacedAsync(Client client, string primary) => Poll.UntilAsync(
        20, async () => await client.PrimaryAsync() is var now && now != primary && await client.AskAsync(now, "SET", "after", "1") == "OK", client.PrimaryAsync);
}
