using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>The stack of a command without <c>--stack</c>.</summary>
[Runs(Needs.Linux)]
public sealed class DefaultStackTests : IDisposable
{
    private const string Settings = "config: { redisinfra:content: one }\n";

    private readonly CommandRig _rig = new();

    public DefaultStackTests() => File.Move(_rig["Pulumi.local.yaml"], _rig["Pulumi.shop.yaml"]);

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task The_only_stack_is_used_but_destroyed_without_a_question_only_by_name()
    {
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));
        Assert.Equal(0, await _rig.RunAsync("outputs", "--json"));
        Assert.Equal("shop", (string?)JsonNode.Parse(_rig.Out)!["stack"]);
        Assert.Contains("'shop'", _rig.Error, StringComparison.Ordinal);

        foreach (var option in (string[])["--yes", "--delete-data"])
        {
            Assert.Equal(2, await _rig.RunAsync("destroy", option));
            MessageAssert.Contains("--stack shop [stack-required]", _rig.Error);
        }

        Assert.NotNull(_rig.File);
        _rig.Answer = "y";
        Assert.Equal(0, await _rig.RunAsync("destroy"));
        Assert.Null(_rig.File);
    }

    [Fact]
    public async Task Among_several_stacks_only_local_is_used()
    {
        _rig.Write("Pulumi.other.yaml", Settings);
        Assert.Equal(2, await _rig.RunAsync("up"));
        Assert.Contains("[unknown-stack]", _rig.Error, StringComparison.Ordinal);

        File.Move(_rig["Pulumi.other.yaml"], _rig["Pulumi.local.yaml"]);
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));

        // A deployed stack counts without its file.
        File.Delete(_rig["Pulumi.local.yaml"]);
        Assert.Equal(0, await _rig.RunAsync("outputs", "--json"));
        Assert.Equal("local", (string?)JsonNode.Parse(_rig.Out)!["stack"]);
    }

    [Theory]
    [InlineData("local", true)]
    [InlineData("dev", false)]
    public async Task A_Pulumi_stack_counts_without_a_file(string stack, bool hasOtherFile)
    {
        using var pulumi = new FakePulumi();
        pulumi.Prints("ls", $$"""[{ "name": "{{stack}}", "resourceCount": 3 }]""");
        _rig.SearchPath = pulumi.Directory;
        if (!hasOtherFile)
            File.Delete(_rig["Pulumi.shop.yaml"]);

        await _rig.RunAsync("status");

        Assert.Contains(pulumi.Calls, call => call.Contains($"stack output --stack {stack} ", StringComparison.Ordinal));
    }
}
