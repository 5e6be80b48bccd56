namespace RedisInfra.Kubernetes.Tests;

/// <summary>A GitOps controller compares the rendered directory with the cluster, and applies whatever differs.</summary>
public sealed class GitOpsTests
{
    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task The_cluster_does_not_differ_from_the_rendered_directory_once_the_Jobs_have_finished()
    {
        await using var data = await TestDeployment.UpAsync(Stacks.Of(Stacks.Standalone, platform: Stacks.VerifierImage));
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            // Without a time to live, waiting longer would change nothing.
            var jobs = await ns.ListAsync("jobs");
            Assert.Equal(2, jobs.Count);
            Assert.All(jobs, job => Assert.Null(job["spec"]!["ttlSecondsAfterFinished"]));

            await data.AssertNoDiffAsync();
            await data.AssertNoDiffAsync("--server-side", "--force-conflicts", "--field-manager", "gitops"); // as a controller compares
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_revert_that_is_rendered_into_an_empty_directory_gets_a_new_Job_and_pruning_deletes_the_others()
    {
        static string StackWith(string policy) =>
            Stacks.Of(Stacks.Standalone, $"memory: {{ limit: 128Mi, policy: {policy} }}") + "\n  redisinfra:cluster: { context: redisinfra-test }";

        await using var data = await TestDeployment.UpAsync(StackWith("allkeys-lru"));
        var ns = data.Namespace;
        var manifests = Path.Combine(data.Project.Root, "manifests");
        await ns.WithDiagnosticsAsync(async () =>
        {
            foreach (var policy in (string[])["allkeys-lfu", "allkeys-lru", "allkeys-lru"])
            {
                Directory.Delete(manifests, recursive: true);
                ChildProcess.AssertSucceeded(await data.RenderAsync(StackWith(policy), "--with-secrets"), ["render"]);
                await ns.Cluster.KubectlAsync("apply", "--filename", manifests);
                await ns.UntilAsync("all Jobs", async () => (await ns.ListAsync("jobs")).All(job => job.Is("Complete")));
                Assert.EndsWith(policy, await ns.RedisCliAsync("data-node-0", "CONFIG", "GET", "maxmemory-policy"), StringComparison.Ordinal);
            }

            Assert.Equal(3, (await ns.ListAsync("jobs")).Count);
            await ns.Cluster.KubectlAsync(
                "apply", "--filename", manifests, "--prune", "--prune-allowlist", "batch/v1/Job", "--selector", "app.kubernetes.io/instance=data");
            await ns.UntilAsync("only the rendered Job", async () => (await ns.ListAsync("jobs")).Count == 1);
            await data.AssertNoDiffAsync();
        });
    }
}
