using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Tests;

/// <summary><c>platform.patches</c> under the Pulumi engine.</summary>
public sealed class PatchTests
{
    private const string Patches = """
        patches: [
                { role: jobs, patch: "metadata: { annotations: { example.com/inject: 'false' } }" },
                { role: data, patch: "spec: { affinity: null, containers: [{ name: redis, env: [{ name: TEAM, value: checkout }], readinessProbe: { periodSeconds: 5 } }] }" },
                { kind: PodDisruptionBudget, patch: "spec: { maxUnavailable: 0 }" } ]
        """;

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_preview_shows_a_patch_and_the_update_applies_what_render_writes()
    {
        await using var data = await PulumiDeployment.CreateAsync();
        var (ns, patched) = (data.Namespace, Stacks.Of(Stacks.Standalone, platform: Patches));
        await ns.WithDiagnosticsAsync(async () =>
        {
            await data.UpAsync(Stacks.Of(Stacks.Standalone));
            data.WriteStack(patched);
            Assert.Contains("checkout", (await data.Pulumi.Succeeds("preview", "--diff")).Output, StringComparison.Ordinal);

            await data.UpAsync(patched);

            Assert.Equal("checkout", (await ns.ExecAsync("data-node-0", "printenv", "TEAM")).Output.Trim());
            var job = Assert.Single(await ns.ListAsync("jobs"));
            Assert.Equal("false", (string?)job["spec"]!["template"]!["metadata"]!["annotations"]!["example.com/inject"]);
            await data.Pulumi.Succeeds("preview", "--expect-no-changes");

            var manifests = Path.Combine(data.Pulumi.Project.Root, "manifests");
            ChildProcess.AssertSucceeded(await data.RunAsync("render", "--out", manifests), ["render"]);
            await AssertLiveSpecIsRenderedAsync(ns, manifests, "statefulsets", "data-node");
            await AssertLiveSpecIsRenderedAsync(ns, manifests, "poddisruptionbudgets", "data-data");
        });
    }

    /// <summary>Lets the API server add its defaults to the rendered object, and compares the result with the live object.</summary>
    private static async Task AssertLiveSpecIsRenderedAsync(TestNamespace ns, string manifests, string resource, string name)
    {
        var file = Directory.GetFiles(manifests, $"*-{resource[..^1]}-{ns.Name}-{name}.yaml").Single();
        var rendered = JsonNode.Parse(await ns.KubectlAsync("replace", "--dry-run=server", "--filename", file, "--output", "json"))!["spec"]!;
        var live = (await ns.GetAsync(resource, name))!["spec"]!;
        Assert.True(JsonNode.DeepEquals(rendered, live), $"rendered: {rendered.ToJsonString()}\nlive: {live.ToJsonString()}");
    }
}
