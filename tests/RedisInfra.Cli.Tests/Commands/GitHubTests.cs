namespace RedisInfra.Cli.Tests.Commands;

/// <summary>Log groups and annotations on GitHub Actions.</summary>
[Runs(Needs.Linux)]
public sealed class GitHubTests : IDisposable
{
    private readonly CommandRig _rig = new() { OnGitHub = true };

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Long_steps_are_folded_into_log_groups()
    {
        Assert.Equal(0, await _rig.RunAsync("up"));
        var lines = _rig.Out.Split('\n').Select(l => l.Trim()).ToList();
        var (group, end) = (lines.FindIndex(l => l.StartsWith("::group::", StringComparison.Ordinal)), lines.IndexOf("::endgroup::"));
        Assert.InRange(lines.FindIndex(l => MessageAssert.Has("created ... Command file", l)), group + 1, end - 1);
        Assert.Equal(lines.Count(l => l.StartsWith("::group::", StringComparison.Ordinal)), lines.Count(l => l == "::endgroup::"));
        // A step that prints nothing, as planning does, opens no group.
        Assert.DoesNotContain(lines.Zip(lines.Skip(1)), pair => pair.First.StartsWith("::group::", StringComparison.Ordinal) && pair.Second is "::endgroup::");
    }

    [Fact]
    public async Task Errors_become_annotations()
    {
        Assert.Equal(2, await _rig.RunAsync("up", "--plan", "100%.json"));
        Assert.StartsWith("::error::--plan ", _rig.Error, StringComparison.Ordinal);
        Assert.Contains("100%25.json", _rig.Error, StringComparison.Ordinal);
    }
}
