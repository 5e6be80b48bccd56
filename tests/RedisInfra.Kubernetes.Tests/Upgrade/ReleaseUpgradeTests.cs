namespace RedisInfra.Kubernetes.Tests;

/// <summary>Today's CLI updates a deployment that the latest release rendered. See docs/reference/compatibility.md.</summary>
public sealed class ReleaseUpgradeTests
{
    [Theory, Runs(Tier.Thorough, Needs.Cluster)]
    [InlineData(Stacks.Sentinel)]
    [InlineData(Stacks.Cluster)]
    public async Task A_deployment_keeps_its_passwords_volumes_and_acknowledged_writes(string topology)
    {
        Requires.That(Release.IsInHistory, "this clone does not have the released commit: run `git fetch --unshallow`");
        var stack = Stacks.Of(topology, Stacks.Tls);
        await using var data = await TestDeployment.CreateAsync();
        async Task<List<string>> UidsAsync(string resource) => [.. (await data.Namespace.ListAsync(resource)).Select(item => item.Uid())];
        async Task<string> VariablesAsync() => ChildProcess.AssertSucceeded(await data.RunAsync("outputs", "--format", "dotenv", "--show-secrets"), ["outputs"]);
        await data.Namespace.WithDiagnosticsAsync(async () =>
        {
            data.Project.Cli = await Release.CliAsync();
            await data.DeployAsync(stack);
            var client = await data.StartClientAsync();
            await client.WriteAsync(50);
            var volumes = await UidsAsync("persistentvolumeclaims");
            var statefulSets = await UidsAsync("statefulsets");
            var services = await UidsAsync("services");
            var variables = await VariablesAsync();
            Assert.NotEmpty(volumes);

            // The client keeps the password that the release generated.
            data.Project.Cli = TestProject.DefaultCli;
            var writes = await client.WriteWhileAsync(() => data.DeployAsync(stack));

            Assert.Equal(0, writes.Lost);
            await client.AssertNoWriteLostAsync();
            await data.UntilFormedAsync();
            Assert.Equal(volumes, await UidsAsync("persistentvolumeclaims"));
            Assert.Equal(statefulSets, await UidsAsync("statefulsets"));
            Assert.Equal(services, await UidsAsync("services"));
            Assert.Equal(variables, await VariablesAsync());
            await data.AssertNoDiffAsync();

            // The API server refuses to evict a pod that two budgets cover.
            int[] podsPerBudget = topology == Stacks.Cluster ? [2, 2, 2] : [3, 3];
            Assert.Equal(podsPerBudget, await data.Namespace.UntilBudgetsAllowEvictionsAsync());
            foreach (var pod in await data.Namespace.ListAsync("pods", Deployments.DataPods))
                ChildProcess.AssertSucceeded(await data.Namespace.TryEvictAsync(pod.Name(), isDryRun: true), ["evict", pod.Name()]);
        });
    }
}
