using System.Text.Json.Nodes;

namespace RedisInfra.Examples.Tests;

/// <summary>A custom topology and platform, loaded from an assembly that the CLI was not built with.</summary>
public sealed class OwnPlatformTests
{
    private static readonly string s_extensionAssembly = Repository.BuildOf("examples/own-platform/House");

    private static string Stack(string extraDeployment = "") => $$"""
        config:
          redisinfra:assemblies: {{s_extensionAssembly}}
          redisinfra:deployments:
            orders: { topology: { kind: gold }, platform: { kind: local }, networking: { port: 12660, sentinelPort: 12680 } }
            {{extraDeployment}}
        """;

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_stack_file_can_use_a_custom_topology_and_platform()
    {
        await using var checkout = new TestProject(Stack());
        await checkout.Succeeds("up");
        var password = (string)(await checkout.Outputs())["deployments"]!["orders"]!["password"]!;

        checkout.WriteStack(Stack($"sessions: {{ topology: {{ kind: standalone }}, platform: {{ kind: shared, host: 127.0.0.1, port: 12660, encrypted: false, password: {password} }} }}"));
        var up = await checkout.Run("up", "--json");

        Assert.True(up.ExitCode == 0, up.ToString());
        var checks = JsonNode.Parse(up.Output)!["verification"]!["deployments"]!["sessions"]!["checks"]!.AsArray();
        Assert.Equal(3, checks.Count(check => (string?)check!["status"] is "passed"));
        var outputs = (await checkout.Outputs())["deployments"]!;
        Assert.Equal("gold", (string?)outputs["orders"]!["topology"]);
        Assert.Equal($"redis://default:{password}@127.0.0.1:12660", (string?)outputs["sessions"]!["uri"]);
        Assert.DoesNotContain(password, await File.ReadAllTextAsync(checkout.StateFile), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Custom_settings_are_bound_and_validated_like_built_in_ones()
    {
        await using var checkout = new TestProject(Stack("sessions: { topology: { kind: cluster }, platform: { kind: shared, hots: x, port: 0 } }"));

        var refused = await checkout.Run("preview");

        Assert.Equal(2, refused.ExitCode);
        string[] expectedErrors =
        [
            "platform.hots: ... `host` ... [unknown-key]",
            "platform.port: 0: ... 1 ... 65535 ... [out-of-range]",
            "platform.host: ",
            "topology.kind: cluster: ",
        ];
        Assert.All(expectedErrors, facts => MessageAssert.Contains($"redisinfra:deployments.sessions.{facts}", refused.Error));

        checkout.WriteStack(Stack());
        await checkout.Succeeds("config", "set", "deployments.orders.topology.kind", "gold");
        Assert.Contains("defaults.platform.hots: ", (await checkout.Run("config", "set", "defaults.platform.hots", "x")).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("House.dll", "[file-not-found]")]
    [InlineData("Pulumi.yaml", "[assembly-unusable]")]
    [InlineData("{here}/redisinfra.dll", "[assembly-without-kinds]")]
    public async Task A_file_that_is_not_an_extension_assembly_is_refused(string path, string code)
    {
        var file = path.Replace("{here}", AppContext.BaseDirectory, StringComparison.Ordinal);
        await using var checkout = new TestProject(Stack().Replace(s_extensionAssembly, file, StringComparison.Ordinal));

        var refused = await checkout.Run("preview");

        Assert.Equal(2, refused.ExitCode);
        Assert.Contains(code, refused.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("gold", refused.Error, StringComparison.Ordinal);
    }
}
