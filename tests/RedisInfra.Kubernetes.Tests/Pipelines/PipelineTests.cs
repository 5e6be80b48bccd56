using RedisInfra.Tests.Pipelines;

namespace RedisInfra.Kubernetes.Tests.Pipelines;

/// <summary>The shipped workflow on the shipped stacks, with the real Pulumi engine, Docker and a cluster.</summary>
/// <remarks>It runs alone, because its pods and containers keep two cores busy.</remarks>
[Runs(Needs.QuietMachine)]
public sealed class PipelineTests
{
    /// <summary>What the shipped prod stack expects of AKS: a storage class, and the CRD of Azure's managed Prometheus.</summary>
    private const string AksObjects = """
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: { name: managed-csi-premium }
        provisioner: redisinfra.test/local
        volumeBindingMode: WaitForFirstConsumer
        ---
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: { name: podmonitors.azmonitoring.coreos.com }
        spec:
          group: azmonitoring.coreos.com
          scope: Namespaced
          names: { kind: PodMonitor, plural: podmonitors }
          versions:
            - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }
        """;

    private readonly IReadOnlyList<PipelineJob> _jobs = ShippedPipeline.Read(ShippedPipeline.GitHub);

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public Task Two_changes_go_through_dev_and_staging_to_prod_and_leave_no_drift() => WithProjectAsync(async (project, cluster) =>
    {
        await FirstPushDeploysEveryStackAsync(project, cluster);
        await ProdRefusesAnUnverifiedChangeAsync(project);
        await SecondChangeIsReviewedAndDeployedAsync(project);
        await SucceedsAsync(project, PipelineTrigger.Schedule, "drift_staging", "drift_prod");
    });

    private async Task FirstPushDeploysEveryStackAsync(PipelineProject project, TestCluster cluster)
    {
        await SucceedsAsync(project, PipelineTrigger.Push, "dev", "staging", "prod");

        var ready = await cluster.KubectlAsync("get", "statefulsets", "--namespace", "redis", "--output", "jsonpath={.items[*].status.readyReplicas}");
        Assert.Equal("3 3 3 3 3", ready);
        Assert.Equal("", DockerDaemon.Do("ps", "--all", "--quiet", "--filter", "label=redisinfra.stack=dev"));
    }

    private async Task ProdRefusesAnUnverifiedChangeAsync(PipelineProject project)
    {
        project.Edit("prod", "mode: both", "mode: rdb");
        await project.Runner.CommitAsync();
        var refused = await project.Runner.RunAsync(_jobs.Single(job => job.Name == "prod"));
        Assert.Equal(2, refused.ExitCode);
        Assert.Contains("[proof-of-other-commit]", refused.Error, StringComparison.Ordinal);
        Assert.Contains("sessions.persistence.mode", refused.Error, StringComparison.Ordinal);
        project.Edit("prod", "mode: rdb", "mode: both");
    }

    private async Task SecondChangeIsReviewedAndDeployedAsync(PipelineProject project)
    {
        project.Edit("prod", "limit: 128Mi", "limit: 128Mi, maxmemory: 64Mi");
        await project.Runner.CommitAsync();

        await SucceedsAsync(project, PipelineTrigger.PullRequest, "review", "preview_dev", "preview_staging", "preview_prod");
        MessageAssert.Contains("Preview of prod ... memory.maxmemory ... 64Mi", project.Comments.ReplaceLineEndings(" "));
        DockerDaemon.RemoveStack("review");
        DockerDaemon.RemoveStack("dev");

        await SucceedsAsync(project, PipelineTrigger.Push, "dev", "staging", "prod");
    }

    private static async Task WithProjectAsync(Func<PipelineProject, TestCluster, Task> test)
    {
        string[] dockerStacks = ["dev", "review"];
        Requires.That(
            dockerStacks.All(stack => DockerDaemon.Do("volume", "ls", "--quiet", "--filter", $"label=redisinfra.stack={stack}").Length == 0),
            "Docker has volumes of a stack named dev or review, which this test would delete");
        await using var cluster = await TestCluster.StartOwnAsync();
        ChildProcess.AssertSucceeded(await cluster.TryKubectlAsync(["apply", "--filename", "-"], AksObjects), ["apply"]);
        await cluster.KubectlAsync("label", "nodes", "--all", "redisinfra/pool=redis");
        using var project = await PipelineProject.CreateAsync(cluster);
        try
        {
            await test(project, cluster);
        }
        finally
        {
            Array.ForEach(dockerStacks, DockerDaemon.RemoveStack);
        }
    }

    private async Task SucceedsAsync(PipelineProject project, PipelineTrigger trigger, params string[] jobs)
    {
        var results = await project.Runner.RunAsync(_jobs, trigger);
        Assert.All(results, result => Assert.True(result.Value.ExitCode == 0, $"{result.Key}: {result.Value}"));
        Assert.Equal(jobs, results.Keys);
    }
}
