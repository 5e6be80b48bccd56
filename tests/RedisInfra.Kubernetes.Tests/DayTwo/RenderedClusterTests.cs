namespace RedisInfra.Kubernetes.Tests;

/// <summary>The day-two commands on a Redis Cluster, whose nodes redirect clients to names that resolve only inside Kubernetes.</summary>
public sealed class RenderedClusterTests
{
    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task The_commands_follow_redirects_and_a_restart_loses_no_write()
    {
        var settings = $"{Stacks.Small}, tls: {{ enabled: true, clientCertificates: required }}";
        var stack = Stacks.Of(Stacks.Cluster, settings, verification: Stacks.Untimed);
        await using var data = await TestDeployment.UpAsync(stack);
        await using var clone = await FreshClone.CreateAsync(data.Namespace, stack);
        await data.Namespace.WithDiagnosticsAsync(async () =>
        {
            var primaries = await clone.PrimariesAsync();
            // These keys are in three different shards.
            foreach (var key in new[] { "a", "b", "c" })
                Assert.Equal("OK", await clone.RedisAsync("SET", key, key));
            await clone.RunAsync("backup", "backup", "--to", "backups");
            await clone.RunAsync("backup", "restore", "--deployment", "data", "--from", "backups", "--overwrite", "--yes");
            foreach (var primary in primaries)
                Assert.Equal("1", await data.Namespace.RedisCliAsync(primary, "DBSIZE"));
            await clone.RunAsync("drift", "drift");

            var client = await data.StartClientAsync();
            Assert.Equal(0, (await client.WriteWhileAsync(() => clone.RunAsync("restart", "restart"))).Lost);
            await clone.RunAsync("rotate", "rotate", "--grace", "1s");
            Assert.StartsWith("WRONGPASS", await data.Namespace.RedisCliAsync(primaries[0], "AUTH", "default", client.Password));
            await clone.RunAsync("repair", "verify", "--drill", "graceful");
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_manual_failover_brings_back_a_cluster_that_lost_most_primaries()
    {
        var stack = Stacks.Of(Stacks.Cluster, $"{Stacks.Small}, {Stacks.Tls}");
        await using var data = await TestDeployment.UpAsync(stack);
        await using var clone = await FreshClone.CreateAsync(data.Namespace, stack);
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            var client = await data.StartClientAsync();
            await client.WriteAsync(20);
            var lost = (await clone.PrimariesAsync()).Take(2).ToArray();
            foreach (var pod in lost)
                await ns.HoldBackAsync(pod);
            await ns.LoseAsync(lost);

            await clone.AssertExitsAsync("replace", ["repair", "--replace-volume", "--node", lost[0]], 1, "redisinfra failover");
            await clone.RunAsync("failover", "failover", "--yes");
            await client.WriteAsync(20);

            foreach (var pod in lost)
                await ns.ReleaseAsync(pod);
            await data.UntilFormedAsync();
            await clone.RunAsync("failover", "failover", "--node", lost[0], "--yes");
            await client.AssertNoWriteLostAsync();
        });
    }
}
