namespace RedisInfra.Kubernetes.Tests;

/// <summary>Single pods that crash, lose their volume or come back with another address.</summary>
public sealed class PodRestartTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    // First in this class, while the planned primary is the primary.
    [ClusterTheory]
    [InlineData(Stacks.Cluster)]
    [ThoroughData(Stacks.Replication)]
    [ThoroughData(Stacks.Sentinel)]
    public Task A_crashed_primary_comes_back_and_nothing_is_lost(string topology) => shared.OnAsync(topology, async cluster =>
    {
        var client = new Client(cluster);
        await client.WriteAsync(1, 20);
        await cluster[topology == Stacks.Cluster ? "data-shard-0-0" : "data-node-0"].CrashAsync();
        await cluster.UntilReadyAsync();
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
    });

    [ClusterTheory]
    [Trait("Pass", "EveryServer")]
    [InlineData(Stacks.Cluster)]
    [ThoroughData(Stacks.Standalone)]
    [ThoroughData(Stacks.Replication)]
    [ThoroughData(Stacks.Sentinel)]
    public Task A_deployment_keeps_its_data_whichever_pods_come_back_with_new_addresses(string topology) => shared.OnAsync(topology, ReplaceEachPodAsync);

    [ClusterFact]
    public Task A_pod_that_lost_its_volume_and_met_nobody_when_it_started_follows_its_shard_by_itself() => shared.OnAsync(Stacks.Cluster, keep: false, test: async cluster =>
    {
        var firstIsReplica = (await cluster["data-shard-0-0"].OperatorAsync("ROLE")).StartsWith("slave", StringComparison.Ordinal);
        var pod = cluster[firstIsReplica ? "data-shard-0-0" : "data-shard-0-1"];
        var others = cluster.Pods.Where(p => p != pod).Select(p => p.Container).ToList();
        await pod.LoseAsync();
        Directory.Delete(Path.Combine(cluster.Root, "volumes", pod.Name), recursive: true);
        await Docker.RunAsync(["pause", .. others]);
        await pod.StartAsync();
        await Poll.UntilAsync(90, () => pod.OperatorAsync("CLUSTER", "MYID"), id => id.Length == 40 && id.All(char.IsAsciiHexDigit));
        await Docker.RunAsync(["unpause", .. others]);
        await Poll.UntilAsync(
            120,
            async () => (await pod.OperatorAsync("INFO", "replication")).Contains("master_link_status:up", StringComparison.Ordinal),
            () => pod.OperatorAsync("CLUSTER", "NODES"));
    });

    [ClusterTheory]
    [InlineData(Stacks.Cluster)]
    [ThoroughData(Stacks.Replication)]
    [ThoroughData(Stacks.Sentinel)]
    public async Task A_deployment_keeps_its_data_whichever_pods_come_back_with_new_IPv6_addresses(string topology)
    {
        await using var cluster = await Stacks.UpAsync(topology, ipv6: true);
        await ReplaceEachPodAsync(cluster);
    }

    private static async Task ReplaceEachPodAsync(Cluster cluster)
    {
        var client = new Client(cluster);
        await client.WriteAsync(1, 30);
        foreach (var pod in cluster.Pods)
        {
            await pod.DeleteAsync();
            await pod.StartAsync();
            await cluster.UntilReadyAsync(pod);
        }

        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
    }
}
