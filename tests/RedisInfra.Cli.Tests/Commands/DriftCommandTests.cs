using System.Text.Json.Nodes;
using RedisInfra.Engine;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>The output and exit codes of <c>redisinfra drift</c> with the embedded engine.</summary>
[Runs(Needs.Linux)]
public sealed class DriftCommandTests : IDisposable
{
    private readonly CommandRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Drift_reports_differences_and_up_repairs_them()
    {
        _rig.Probe = $"test -e {_rig["file"]} || {{ printf 'the file is gone\\nand its page\\n'; exit 1; }}";
        await _rig.RunAsync("up");
        Assert.Equal(0, await _rig.RunAsync("drift"));
        MessageAssert.Verify("no resource", _rig.Out.Trim());

        File.Delete(_rig["file"]);
        Assert.Equal(3, await _rig.RunAsync("drift"));
        var lines = _rig.Out.Trim().Split('\n', StringSplitOptions.TrimEntries);
        Assert.Equal(["! Command file", "the file is gone", "and its page"], lines[..^1]);
        MessageAssert.Verify("1 resource ... redisinfra up --stack local", lines[^1]);
        Assert.Equal(3, await _rig.RunAsync("drift", "--json"));
        Assert.Equal("""["the file is gone","and its page"]""", JsonNode.Parse(_rig.Out)!["operations"]!.AsArray().Single()!["differences"]!.ToJsonString());

        await _rig.RunAsync("up");
        Assert.Equal(0, await _rig.RunAsync("drift"));
    }

    [Fact]
    public async Task A_directive_outside_the_plan_is_drift_that_an_update_does_not_undo()
    {
        await _rig.RunAsync("up");
        _rig.Unplanned = () => ["cache-node-0: maxclients is 77"];

        Assert.Equal(3, await _rig.RunAsync("drift"));
        MessageAssert.Contains("maxclients is 77", _rig.Out);
        MessageAssert.Contains("redisinfra restart", _rig.Out);
        Assert.DoesNotContain("redisinfra up", _rig.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_does_not_answer_is_not_taken_for_unchanged()
    {
        await _rig.RunAsync("up");
        _rig.Unplanned = () => throw new RedisNodeException("cache-node-0", "no answer", refused: false);

        Assert.Equal(1, await _rig.RunAsync("drift", "--leave-out", "resources"));
        MessageAssert.Contains("cache-node-0: no answer ... [drift-incomplete]", _rig.Error);
        Assert.Empty(_rig.Out.Trim());
    }

    [Theory]
    [InlineData("10000", true)]
    [InlineData("992", true)]
    [InlineData("4064", true)]
    [InlineData("4968", true)]
    [InlineData("77", false)]
    [InlineData("4096", false)]
    [InlineData("20000", false)]
    public void A_maxclients_that_follows_the_limit_on_open_files_is_no_drift(string value, bool isDefault) =>
        Assert.Equal(isDefault, UnplannedDirectives.IsDefault("maxclients", value));
}
