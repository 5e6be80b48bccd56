using static RedisInfra.Kubernetes.Tests.ProxiedDeployment;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>A client without Sentinel support uses the primary Service of a <c>sentinel</c> deployment.</summary>
public sealed class SentinelServiceTests(ITestOutputHelper output)
{
    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task It_survives_the_loss_of_the_Kubernetes_node_that_runs_the_primary_and_a_proxy()
    {
        await using var cluster = await TestCluster.StartOwnAsync();
        // Three proxies, so that one is on the primary's node.
        var option = ProxySetting.Replace("enabled: true", "enabled: true, replicas: 3", StringComparison.Ordinal);
        await using var data = await TestDeployment.UpAsync(Stacks.Of(Stacks.Sentinel, Stacks.Small, $"{option}, spread: required"), cluster);
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            await ns.KubectlAsync("rollout", "status", "deployment/data-proxy");
            var lost = (string)(await ns.GetAsync("pods", await ns.UntilChosenAsync()))!["spec"]!["nodeName"]!;
            var client = await data.StartClientAsync(TestCluster.Nodes.First(node => node != lost));

            var writes = await client.WriteWhileAsync(() => cluster.StopNodeAsync(lost), Service);

            // Writes must resume before Kubernetes notices that the node is lost.
            Assert.InRange(writes.LongestGap, TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(45));
            output.WriteLine($"node lost: {writes}");
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public Task Clients_without_a_timeout_that_connect_during_a_failover_all_get_an_answer_or_are_closed() =>
        Deployments.OnNewAsync(Stacks.Of(Stacks.Sentinel), async data =>
        {
            var (ns, client) = (data.Namespace, await data.StartClientAsync());
            await ns.UntilServingAsync(client);
            var primary = await ns.UntilChosenAsync();
            var connect = $$"""
                {{ClientScripts.Functions}}
                until [ -e /tmp/enough ]; do "${cli[@]}" -h {{client.HostOf(Service)}} -p "$PORT" PING & sleep 0.3; done
                wait
                """;
            var connecting = ns.ExecAsync(client.Pod, "bash", "-c", connect);

            await ns.HoldBackAsync(primary);
            await ns.LoseAsync(primary);
            await ns.UntilChosenAsync(except: primary);
            await ns.ExecAsync(client.Pod, "touch", "/tmp/enough");

            await ns.UntilAsync("every client to end", () => Task.FromResult(connecting.IsCompleted), seconds: 60);
            Assert.Contains("PONG", (await connecting).Output, StringComparison.Ordinal);
        });
}
