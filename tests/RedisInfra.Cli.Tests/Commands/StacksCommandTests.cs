using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary><c>redisinfra stacks</c>, and the suggestions for a misspelled stack or deployment.</summary>
[Runs(Needs.Linux)]
public sealed class StacksCommandTests : IDisposable
{
    private readonly CommandRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Stacks_are_listed_with_their_deployments_and_last_failure()
    {
        _rig.Write("Pulumi.other.yaml", "config: { redisinfra:content: one }\n");
        _rig.Write("Pulumi.wrong.yaml", "config: { redisinfra:content: one, redisinfra:create: \"echo 'disk full' >&2; exit 5\" }\n");
        Assert.Equal(0, await _rig.RunAsync("up"));
        Assert.Equal(1, await _rig.RunAsync("up", "--stack", "wrong"));
        Directory.CreateDirectory(_rig["below/it"]);

        Assert.Equal(0, await _rig.RunAsync("stacks", "--cwd", "below/it"));
        Assert.Matches("local +deployed .* cache", _rig.Out);
        Assert.Matches("other +not deployed", _rig.Out);
        Assert.Matches("wrong +the last up failed", _rig.Out);
        Assert.Contains("wrong: create Command file: ", _rig.Out, StringComparison.Ordinal);

        File.Delete(_rig["Pulumi.wrong.yaml"]);
        await _rig.RunAsync("stacks", "--json");
        Assert.Equal(["deployed", "not deployed", "the last up failed, its file is gone"], ((JsonArray)JsonNode.Parse(_rig.Out)!["stacks"]!).Select(s => (string)s!["state"]!));
    }

    [Theory]
    [InlineData("up")]
    [InlineData("outputs")]
    [InlineData("status")]
    [InlineData("destroy")]
    [InlineData("verify")]
    public async Task An_unknown_stack_gets_a_suggestion(string command)
    {
        Assert.Equal(2, await _rig.RunAsync(command, "--stack", "locl"));
        Assert.Contains("`local`", _rig.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unknown_deployment_gets_a_suggestion()
    {
        await _rig.RunAsync("up", "--skip-drills");
        foreach (var command in (string[])["outputs", "verify"])
        {
            Assert.Equal(2, await _rig.RunAsync(command, "--deployment", "cahce"));
            MessageAssert.Verify("--deployment cahce: ... `cache` ... [unknown-deployment]", _rig.Error);
        }
    }
}
