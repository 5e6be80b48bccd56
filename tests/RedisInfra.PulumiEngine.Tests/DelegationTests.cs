using System.Text.Json.Nodes;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary><c>redisinfra preview</c>, <c>up</c> and <c>destroy</c> run the real Pulumi CLI for a Kubernetes stack. The provider is a preview-only double.</summary>
[Runs(Needs.Isolation, Needs.OnlyCpu)]
public sealed class DelegationTests
{
    private const string Stack = """
        config:
          redisinfra:cluster: { context: test }
          redisinfra:deployments:
            cache: { topology: { kind: standalone }, platform: { kind: kubernetes } }
        """;

    [Fact, Runs(Tier.Ci, Needs.Pulumi, Needs.StandIns)]
    public async Task A_preview_applies_an_override_without_saving_it()
    {
        await using var stack = await PulumiStack.Init(Stack);
        var file = Path.Combine(stack.Project.Root, "Pulumi.local.yaml");
        var before = await File.ReadAllTextAsync(file);

        var preview = await stack.WithPulumiOnPath().Run(
            "preview", "--json", "--detailed-exitcode", "-c", "redisinfra:deployments.extra={ topology: { kind: standalone }, platform: { kind: kubernetes } }");

        Assert.True(preview.ExitCode == 3, preview.ToString());
        var operations = JsonNode.Parse(preview.Output)!["operations"]!.AsArray();
        Assert.Contains(operations, o => (string?)o!["name"] == "extra" && (string?)o["operation"] == "create");
        Assert.Equal(before, await File.ReadAllTextAsync(file));
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task A_failed_update_is_reported_and_destroy_removes_what_it_created()
    {
        await using var stack = await PulumiStack.Init(Stack);
        var project = stack.WithPulumiOnPath();

        var up = await project.Run("up", "--yes", "--json");

        Assert.True(up.ExitCode == 1, up.ToString());
        Assert.Contains("create", up.Operations());
        Assert.NotEmpty(JsonNode.Parse(up.Output)!["failures"]!.AsArray());
        Assert.DoesNotContain(Codes.StackLocked, up.Error);
        Assert.Contains("[not-deployed]", (await project.Run("status")).Error);
        await project.Succeeds("destroy", "--yes");
        Assert.Empty(await stack.Resources());
    }
}
