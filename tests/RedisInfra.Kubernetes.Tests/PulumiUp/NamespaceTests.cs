using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>The namespace and its volumes outlive the stack that created them.</summary>
public sealed class NamespaceTests
{
    private const string Unprotected = "protect: false";

    [Theory, Runs(Tier.Thorough, Needs.Cluster)]
    [InlineData(Stacks.Sentinel, Stacks.Tls)]
    [InlineData(Stacks.Cluster, Stacks.Tls)]
    public async Task A_destroyed_stack_is_deployed_again_with_its_data_and_new_passwords(string topology, string settings)
    {
        await using var data = await PulumiDeployment.CreateAsync();
        var (ns, stack) = (data.Namespace, Stacks.Of(topology, settings, Unprotected));
        await ns.KubectlAsync("delete", "namespace", ns.Name);
        await ns.WithDiagnosticsAsync(async () =>
        {
            await data.UpAsync(stack);
            var before = await TestClient.StartAsync(ns);
            await before.WriteAsync(20);

            await data.Pulumi.Destroy();
            Assert.Empty(await ns.ListAsync("statefulsets"));
            await data.UpAsync(stack);

            var labels = await ns.KubectlAsync("get", "namespace", ns.Name, "--show-labels");
            Assert.Contains("pod-security.kubernetes.io/enforce=restricted", labels, StringComparison.Ordinal);
            var after = await TestClient.StartAsync(ns);
            Assert.NotEqual(before.Password, after.Password);
            await after.WriteAsync(1);
            var dataPods = await ns.ListAsync("pods", Deployments.DataPods);
            var keys = await Task.WhenAll(dataPods.Select(pod => ns.RedisCliAsync(pod.Name(), "KEYS", $"{before.Pod}-*")));
            Assert.Equal(20, keys.SelectMany(list => list.Split('\n', StringSplitOptions.RemoveEmptyEntries)).Distinct().Count());
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_second_stack_shares_the_namespace_but_cannot_take_over_a_deployment()
    {
        await using var first = await PulumiDeployment.CreateAsync();
        var (ns, stack) = (first.Namespace, Stacks.Of(Stacks.Standalone, platform: Unprotected));
        await using var second = await PulumiDeployment.CreateAsync(ns);
        await ns.KubectlAsync("delete", "namespace", ns.Name);
        await first.UpAsync(stack);

        await second.UpFailsAsync(stack);
        await second.UpAsync(stack.Replace("data:", "other:", StringComparison.Ordinal));
        Assert.Equal("PONG", await ns.RedisCliAsync("other-node-0", "PING"));
        await second.Pulumi.Destroy();

        await first.Pulumi.Succeeds("up", "--yes", "--refresh", "--expect-no-changes");
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_namespace_that_the_main_provider_created_survives_the_move_to_its_own_provider()
    {
        await using var data = await PulumiDeployment.CreateAsync();
        var (ns, stack) = (data.Namespace, Stacks.Of(Stacks.Standalone));
        await data.UpAsync(stack);
        var pod = (await ns.GetAsync("pods", "data-node-0"))!.Uid();

        // Rewrite the state as earlier releases left it, with the namespace under the main provider.
        var state = JsonNode.Parse((await data.Pulumi.Succeeds("stack", "export")).Output)!;
        var resources = state["deployment"]!["resources"]!.AsArray();
        JsonNode Named(string name) => resources.Single(resource => ((string)resource!["urn"]!).EndsWith($"::{name}", StringComparison.Ordinal))!;
        var (provider, moved) = (Named("cluster"), Named(ns.Name));
        moved["provider"] = $"{provider["urn"]}::{provider["id"]}";
        resources.Remove(Named("namespaces"));
        resources.Remove(provider);
        resources.Insert(resources.IndexOf(moved), provider);
        var file = Path.Combine(data.Pulumi.Project.Root, "state.json");
        await File.WriteAllTextAsync(file, state.ToJsonString());
        await data.Pulumi.Succeeds("stack", "import", "--file", file);

        await data.UpAsync(stack);

        Assert.Equal("Active", await ns.KubectlAsync("get", "namespace", ns.Name, "--output", "jsonpath={.status.phase}"));
        Assert.Equal(pod, (await ns.GetAsync("pods", "data-node-0"))!.Uid());
    }
}
