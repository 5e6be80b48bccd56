namespace RedisInfra.Kubernetes.Tests;

/// <summary>After a failed update, both a retry and a revert run the form Job again.</summary>
public sealed class FailedChangeTests
{
    private const string FormJobs = "app.kubernetes.io/component=form";

    private static readonly string s_first = StackWith("128Mi", "allkeys-lru");

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_change_whose_Job_failed_is_retried_and_reverted()
    {
        await using var data = await PulumiDeployment.CreateAsync();
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            await data.UpAsync(s_first);
            var first = await OnlyJobAsync(ns);

            await ForbidNewPodsAsync(ns);
            await FailJobOfUpdateAsync(data, StackWith("128Mi", "allkeys-lfu"));
            await FailJobOfUpdateAsync(data, StackWith("128Mi", "allkeys-lfu"));
            await ns.RedisCliAsync("data-node-0", "CONFIG", "SET", "maxmemory-policy", "allkeys-lfu"); // as if a Job had got that far

            await AllowNewPodsAsync(ns);
            await data.UpAsync(s_first);
            Assert.NotEqual(first, await OnlyJobAsync(ns));
            Assert.EndsWith("allkeys-lru", await ns.RedisCliAsync("data-node-0", "CONFIG", "GET", "maxmemory-policy"), StringComparison.Ordinal);

            // The test created the namespace, so the stack must leave its Pod Security Standard alone.
            Assert.DoesNotContain("pod-security", await ns.KubectlAsync("get", "namespace", ns.Name, "--show-labels"), StringComparison.Ordinal);
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task The_Job_runs_again_after_an_interrupted_rollout_is_reverted_and_after_it_was_deleted()
    {
        await using var data = await PulumiDeployment.CreateAsync();
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            await data.UpAsync(s_first);
            var first = await OnlyJobAsync(ns);

            await ForbidNewPodsAsync(ns);
            var update = data.StartUp(StackWith("192Mi", "allkeys-lfu"));
            await ns.UntilAsync("the rollout to delete the pod", async () => await ns.GetAsync("pods", "data-node-0") is null || update.Completion.IsCompleted);
            await update.Interrupt();
            Assert.Contains("data-node exists but did not become ready", (await update.Completion).ToString(), StringComparison.Ordinal);
            Assert.Equal(first, await OnlyJobAsync(ns));

            await AllowNewPodsAsync(ns);
            await data.UpAsync(s_first);
            var second = await OnlyJobAsync(ns);
            Assert.NotEqual(first, second);

            await ns.KubectlAsync("delete", "job", second);
            await data.UpAsync(s_first, "--refresh");
            Assert.NotEqual(second, await OnlyJobAsync(ns));
            await data.Pulumi.Succeeds("up", "--yes", "--refresh", "--expect-no-changes");
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task With_kubectl_a_revert_runs_the_Job_again_while_the_earlier_Jobs_exist()
    {
        await using var data = await TestDeployment.UpAsync(s_first);
        foreach (var stack in (string[])[StackWith("128Mi", "allkeys-lfu"), s_first])
        {
            ChildProcess.AssertSucceeded(await data.RenderAsync(stack, "--with-secrets"), ["render"]);
            await data.Namespace.KubectlAsync("apply", "--filename", Path.Combine(data.Project.Root, "manifests"));
            await data.Namespace.UntilAsync("all Jobs", async () => (await data.Namespace.ListAsync("jobs")).All(job => job.Is("Complete")));
        }

        Assert.Equal(3, (await data.Namespace.ListAsync("jobs", FormJobs)).Count);
        Assert.EndsWith("allkeys-lru", await data.Namespace.RedisCliAsync("data-node-0", "CONFIG", "GET", "maxmemory-policy"), StringComparison.Ordinal);
    }

    private static string StackWith(string memory, string policy) => Stacks.Of(Stacks.Standalone, $"memory: {{ limit: {memory}, policy: {policy} }}");

    private static async Task<string> OnlyJobAsync(TestNamespace ns) => Assert.Single(await ns.ListAsync("jobs", FormJobs)).Name();

    private static Task<string> ForbidNewPodsAsync(TestNamespace ns) => ns.KubectlAsync("create", "quota", "no-pods", "--hard=pods=0");

    private static Task<string> AllowNewPodsAsync(TestNamespace ns) => ns.KubectlAsync("delete", "quota", "no-pods");

    /// <summary>Runs an update whose Job cannot start a pod, and lets the Job's deadline pass.</summary>
    private static async Task FailJobOfUpdateAsync(PulumiDeployment data, string stack)
    {
        var ns = data.Namespace;
        async Task<IEnumerable<string>> JobsAsync() => (await ns.ListAsync("jobs", FormJobs)).Select(job => job.Name());
        var earlier = (await JobsAsync()).ToList();

        var update = data.StartUp(stack);
        string? job = null;
        await ns.UntilAsync("a new Job", async () =>
        {
            job = (await JobsAsync()).Except(earlier).FirstOrDefault();
            return job is not null || update.Completion.IsCompleted;
        });
        if (job is not null)
            await ns.KubectlAsync("patch", "job", job, "--patch", """{ "spec": { "activeDeadlineSeconds": 1 } }""");

        var finished = await update.Completion;
        Assert.True(finished.ExitCode != 0 && finished.Output.Contains("DeadlineExceeded", StringComparison.Ordinal), finished.ToString());
    }
}
