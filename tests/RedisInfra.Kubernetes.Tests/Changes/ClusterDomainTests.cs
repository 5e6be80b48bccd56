namespace RedisInfra.Kubernetes.Tests;

/// <summary>A first deployment with a <c>clusterDomain</c> that the cluster does not have.</summary>
public sealed class ClusterDomainTests
{
    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_wrong_domain_is_named_and_can_be_corrected_until_a_node_has_started()
    {
        static string StackWith(string domain) => Stacks.Of(Stacks.Sentinel, $"{Stacks.Small}, {Stacks.Tls}", $"clusterDomain: {domain}");
        await using var data = await TestDeployment.CreateAsync();
        var ns = data.Namespace;
        Task<ProcessResult> RenderAsync(string domain) => data.RenderAsync(StackWith(domain), "--with-secrets", "--kubeconfig", ns.Cluster.Kubeconfig);
        await ns.WithDiagnosticsAsync(async () =>
        {
            await data.ApplyAsync(StackWith("wrong.test"));
            await ns.UntilAsync("the pods to exit", async () => (await ns.ListAsync("pods", Deployments.DataPods)).Count(pod => pod.Restarts() > 0) == 3);
            await ns.UntilAsync(async () => (await data.RunAsync("status", "--json")).Output, status => status.Contains("[cluster-domain-wrong]", StringComparison.Ordinal));
            await ns.UntilAsync("the correction to be accepted", async () => (await RenderAsync("cluster.local")).ExitCode == 0);
            await data.DeployAsync(StackWith("cluster.local"));

            ChildProcess.AssertSucceeded(await data.RunAsync("verify"), ["verify"]);
            Assert.Contains("[cluster-domain-change]", (await RenderAsync("wrong.test")).Error, StringComparison.Ordinal);
            Assert.Contains("[guards-not-run]", (await data.RenderAsync(StackWith("cluster.local"))).ToString(), StringComparison.Ordinal);
        });
    }
}
