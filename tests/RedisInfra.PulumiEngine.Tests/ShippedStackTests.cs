using System.Text.Json.Nodes;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The stack files in the repository's root, with the README's Pulumi commands.</summary>
[Runs(Needs.Isolation)]
public sealed class ShippedStackTests
{
    // Its drills hold the shipped replication and cluster to the default budgets.
    [Fact, Runs(Tier.Ci, Needs.Pulumi, Needs.QuietMachine)]
    public async Task The_local_stack_is_previewed_deployed_refreshed_and_destroyed()
    {
        await using var stack = await Shipped("local");

        await stack.Succeeds("preview");
        Assert.Empty(stack.Project.Servers());

        await stack.Up("--skip-preview");
        var servers = stack.Project.ServerIds();
        Assert.Equal(1 + 3 + 6 + 6, servers.Count);
        var outputs = await stack.Outputs();
        var deployments = outputs["deployments"]!.AsObject().Select(deployment => deployment.Key);
        Assert.Equal(["cache", "catalog", "events", "sessions"], deployments.Order(StringComparer.Ordinal));
        Assert.Equal("37 checks passed", (string?)outputs["verification"]);
        var passedDrills = outputs["verifiedDrills"]!.AsArray()
            .Select(line => ((string)line!).Split(": passed"))
            .Where(parts => parts.Length == 2)
            .Select(parts => parts[0]);
        Assert.Equal(
            ["catalog graceful", "catalog crash", "events graceful", "events crash", "sessions graceful", "sessions crash"],
            passedDrills);

        await stack.Up("--skip-preview", "--expect-no-changes");
        await stack.Succeeds("refresh", "--yes", "--skip-preview", "--expect-no-changes");
        Assert.Equal(servers, stack.Project.ServerIds());

        await stack.Destroy();
        await stack.Project.LeavesNoProcess();
        Assert.Empty(await stack.Resources());
        var nodes = Path.Combine(stack.Project.Root, ".redisinfra", "nodes");
        Assert.Empty(Directory.Exists(nodes) ? Directory.GetFiles(nodes, "*", SearchOption.AllDirectories) : []);
    }

    [Fact, Runs(Tier.Ci, Needs.Pulumi, Needs.OnlyCpu)]
    public Task The_dev_stack_is_previewed() => AssertPreviewHasTypes("dev", "docker:index/container:Container");

    // The real providers need a cluster or a subscription even for a preview.
    [Fact, Runs(Tier.Ci, Needs.Pulumi, Needs.StandIns, Needs.OnlyCpu)]
    public Task The_staging_stack_is_previewed() => AssertPreviewHasTypes("staging", "kubernetes:apps/v1:StatefulSet");

    [Fact, Runs(Tier.Ci, Needs.Pulumi, Needs.StandIns, Needs.OnlyCpu)]
    public async Task The_prod_stack_is_previewed()
    {
        var preview = await AssertPreviewHasTypes("prod", "azure-native:containerservice:ManagedCluster", "kubernetes:apps/v1:StatefulSet");

        Assert.Contains("[aks-requirements]", preview["diagnostics"]!.ToJsonString(), StringComparison.Ordinal);
        Assert.Empty(from diagnostic in preview["diagnostics"]!.AsArray() where (string?)diagnostic["severity"] == "warning" select (string?)diagnostic["message"]);
    }

    private static Task<PulumiStack> Shipped(string name) => PulumiStack.Init(Repository.Read($"Pulumi.{name}.yaml"), name);

    private static async Task<JsonNode> AssertPreviewHasTypes(string name, params string[] types)
    {
        await using var stack = await Shipped(name);

        var preview = JsonNode.Parse((await stack.Succeeds("preview", "--json")).Output)!;

        Assert.Superset(types.ToHashSet(), preview["steps"]!.AsArray().Select(step => (string)step!["newState"]!["type"]!).ToHashSet());
        return preview;
    }
}
