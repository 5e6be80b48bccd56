namespace RedisInfra.Kubernetes.Tests;

/// <summary>Each shard of a Redis Cluster has its own disruption budget. The test cluster's volumes tie each pod to its Kubernetes node.</summary>
public sealed class ShardBudgetTests
{
    // The timeouts are long enough that a starved test machine causes no failover of its own.
    private static readonly string s_stack =
        Stacks.Of(Stacks.Cluster, $"{Stacks.Small}, failover: {{ nodeTimeout: 15s, handoverTimeout: 30s }}", "spread: required");

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task Each_of_three_nodes_is_drained_although_its_pods_cannot_move()
    {
        await using var cluster = await TestCluster.StartOwnAsync();
        await using var data = await TestDeployment.UpAsync(s_stack, cluster);
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            var client = await data.StartClientAsync();
            foreach (var node in TestCluster.Nodes)
            {
                await ns.UntilBudgetsAllowEvictionsAsync();

                // The writer must be acknowledged again while the node is still cordoned.
                var writes = await client.WriteWhileAsync(
                    () => cluster.KubectlAsync("drain", node, "--pod-selector", Deployments.DataPods, "--delete-emptydir-data", "--timeout", "4m"));
                Assert.Equal(0, writes.Lost);
                await cluster.KubectlAsync("uncordon", node);
                await ns.UntilRolledOutAsync();
            }

            await client.AssertNoWriteLostAsync();
            await AssertEverySwitchoverSucceededAsync(ns);
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task All_primaries_can_be_evicted_at_once_but_no_second_pod_of_a_shard()
    {
        await using var data = await TestDeployment.UpAsync(s_stack);
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            var client = await data.StartClientAsync();
            Assert.Equal((int[])[2, 2, 2], await ns.UntilBudgetsAllowEvictionsAsync());
            var pods = (await ns.ListAsync("pods", Deployments.DataPods)).Select(pod => pod.Name()).ToList();
            var roles = await Task.WhenAll(pods.Select(pod => ns.RedisCliAsync(pod, "ROLE")));
            var primaries = pods.Where((_, index) => roles[index].StartsWith("master", StringComparison.Ordinal)).ToList();
            Assert.Equal(3, primaries.Count);

            // Like a cordoned node, the quota keeps the evicted pods from returning.
            await ns.KubectlAsync("create", "quota", "no-pods", "--hard=pods=0");
            var writes = await client.WriteWhileAsync(async () =>
            {
                Assert.All(await Task.WhenAll(primaries.Select(pod => ns.TryEvictAsync(pod))), eviction => ChildProcess.AssertSucceeded(eviction, ["evict"]));
                await ns.UntilAsync("the evicted pods to stop", async () => (await ns.ListAsync("pods", Deployments.DataPods)).Count == 3);
            });

            Assert.Equal(0, writes.Lost);
            foreach (var survivor in pods.Except(primaries))
                Assert.Contains("disruption budget", (await ns.TryEvictAsync(survivor, isDryRun: true)).Error, StringComparison.Ordinal);
            await AssertEverySwitchoverSucceededAsync(ns);
        });
    }

    private static async Task AssertEverySwitchoverSucceededAsync(TestNamespace ns) =>
        Assert.Equal("", (await ns.KubectlAsync("get", "events", "--field-selector", "reason=FailedPreStopHook", "--output", "name")).Trim());
}
