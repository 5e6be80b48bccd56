namespace RedisInfra.Kubernetes.Tests;

/// <summary>The form Job of a reverted change cannot start, and stays active for hours.</summary>
public sealed class SupersededJobTests
{
    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task The_Job_of_a_bad_image_blocks_neither_restart_nor_rotate_after_the_revert()
    {
        var stack = Stacks.Of("{ kind: replication, replicas: 1 }");
        await using var data = await TestDeployment.UpAsync(stack);
        await using var clone = await FreshClone.CreateAsync(data.Namespace, stack);
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            var client = await data.StartClientAsync();
            await client.WriteAsync(20);
            await data.ApplyAsync(stack.Replace(TestImage.Name, "localhost/missing:1.0", StringComparison.Ordinal));
            var stuck = (await ns.ListAsync("jobs")).Single().Name();
            var status = await ns.UntilAsync(
                async () => (await clone.TryAsync("connect", "status", "--json")).ToString(),
                text => text.Contains("localhost/missing:1.0", StringComparison.Ordinal));
            Assert.Contains("[pod-pending]", status, StringComparison.Ordinal);
            Assert.DoesNotContain("maxclients", status, StringComparison.Ordinal);
            await clone.AssertExitsAsync("restart", ["restart"], 1, "[update-in-progress]");

            await data.DeployAsync(stack);
            var writes = await client.WriteWhileAsync(() => clone.RunAsync("restart", "restart", "--node", "data-node-1"));
            Assert.Equal(0, writes.Lost);
            await client.AssertNoWriteLostAsync();
            await clone.RunAsync("rotate", "rotate", "--grace", "1s");

            Assert.StartsWith("WRONGPASS", await ns.RedisCliAsync("data-node-0", "AUTH", "default", client.Password), StringComparison.Ordinal);
            Assert.Equal(1, (int?)(await ns.GetAsync("jobs", stuck))!["status"]!["active"]);
        });
    }
}
