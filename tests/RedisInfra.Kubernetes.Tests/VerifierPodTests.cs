namespace RedisInfra.Kubernetes.Tests;

/// <summary>Backups and drills that the verifier image runs inside the cluster.</summary>
public sealed class VerifierPodTests
{
    private const string DeletesPods = $"{Stacks.Verified}, drillPods: true";

    [ClusterTheory]
    [TimingSensitive] // the default budget allows a write gap of a few seconds
    [InlineData(Stacks.Sentinel)]
    [ThoroughData(Stacks.Replication)]
    [ThoroughData(Stacks.Cluster)]
    public async Task A_deployment_is_checked_and_drilled_from_inside(string topology)
    {
        await using var cluster = await Stacks.UpAsync(topology);
        await cluster.ApplyAsync(Stacks.Of(topology, platform: $"{Stacks.Verified}, drillHandover: true"));
        var output = await cluster.RunJobsAsync();
        Assert.Equal("passed", Verdict.Of(output, "roles").Status);
        var drill = Verdict.Of(output, "graceful");
        Assert.Equal(0, drill.AssertMeasured());
        Assert.Equal(2, drill.Nodes.Length);
        await cluster.UntilFormedAsync();
    }

    [ClusterFact]
    [TimingSensitive] // a backup fails if its first TLS connection takes more than two seconds
    public async Task Backups_are_taken_and_restored_from_inside()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Cluster, Stacks.Tls);
        await cluster.ApplyAsync(Stacks.Of(Stacks.Cluster, "tls: { enabled: true }, backup: { to: { pvc: backups }, schedule: '0 3 * * *' }", Stacks.Verified));
        var client = new Client(cluster);
        await client.WriteAsync(1, 50);
        var taken = await cluster.RunBackupAsync();
        Assert.Contains("50", taken.Split());
        Assert.Contains("/backups/", taken, StringComparison.Ordinal);
        var flushed = await Task.WhenAll(cluster.Pods.Select(pod => pod.OperatorAsync("FLUSHALL")));
        Assert.Equal(Stacks.PrimariesOf(Stacks.Cluster), flushed.Count(reply => reply == "OK"));

        Assert.Contains("50", (await cluster.RunBackupAsync("restore")).Split());
        await client.HasAllAsync();
    }

    [ClusterTheory]
    [InlineData(Stacks.Replication)]
    [ThoroughData(Stacks.Sentinel)]
    public async Task A_primary_that_is_back_before_anybody_notices_leads_on_and_so_do_all_after_a_restart(string topology)
    {
        const string Patient = "memory: { limit: 128Mi }, failover: { downAfter: 60s }";
        await using var cluster = await Stacks.UpAsync(topology, Patient);
        await cluster.ServeAsync();
        await cluster.ApplyAsync(Stacks.Of(topology, Patient, DeletesPods, "{ drills: [crash, restart, freeze] }"));
        var output = await cluster.RunJobsAsync();
        var crash = Verdict.Of(output, "crash");
        crash.AssertMeasured();
        Assert.Equal(["data-node-0"], crash.Nodes);
        Assert.Contains("[no-failover]", crash.Detail, StringComparison.Ordinal);
        Verdict.Of(output, "restart").AssertMeasured();
        Assert.Equal("notapplicable", Verdict.Of(output, "freeze").Status);
        Assert.Equal(cluster.Pods.Select(p => p.Name).Order(StringComparer.Ordinal), cluster.Api!.Deleted.Skip(1).Order(StringComparer.Ordinal));
        await cluster.UntilFormedAsync();
    }

    [ClusterTheory(Effort.Thorough)]
    [TimingSensitive]
    [InlineData(Stacks.Sentinel)]
    [InlineData(Stacks.Cluster)]
    public async Task A_primary_whose_pod_comes_back_late_is_replaced_and_the_drill_has_numbers(string topology)
    {
        await using var cluster = await Stacks.UpAsync(topology);
        var before = await cluster.FailoversAsync();
        await cluster.ServeAsync(slowness: () => Poll.UntilAsync(
            60, async () => await cluster.FailoversAsync() > before, () => Task.FromResult("no replica was promoted")));
        await cluster.ApplyAsync(Stacks.Of(topology, platform: DeletesPods, verification: "{ drills: [crash] }"));
        var crash = Verdict.Of(await cluster.RunJobsAsync(), "crash");
        crash.AssertMeasured();
        Assert.Equal(2, crash.Nodes.Length);
        Assert.Contains(Assert.Single(cluster.Api!.Deleted), crash.Nodes);
        await cluster.UntilFormedAsync();
    }

    [ClusterFact(Effort.Thorough)]
    public async Task A_drill_that_costs_more_than_its_budget_fails_the_Job()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Sentinel);
        await cluster.ApplyAsync(Stacks.Of(
            Stacks.Sentinel, platform: Stacks.Verified, verification: "{ drills: [graceful], budgets: { graceful: { serverGap: 1ms } } }"));
        var failure = await Assert.ThrowsAsync<InvalidOperationException>(cluster.RunJobsAsync);
        var drill = Verdict.Of(failure.Message, "graceful");
        Assert.Equal("failed", drill.Status);
        Assert.Matches(@"\b1 ms\b", drill.Detail);
    }
}
