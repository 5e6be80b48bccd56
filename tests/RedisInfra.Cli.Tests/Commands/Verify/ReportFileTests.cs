using System.Text.Json.Nodes;
using System.Xml.Linq;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>The report files that <c>up</c> and <c>verify</c> write.</summary>
[Runs(Needs.Linux)]
public sealed class ReportFileTests : IDisposable
{
    private static readonly string[] s_all = ["--html", "r.html", "--markdown", "r.md", "--junit", "r.xml"];

    private readonly CommandRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Verify_writes_every_form_of_the_report_at_once()
    {
        await _rig.RunAsync("up", "--skip-drills");
        Assert.Equal(0, await _rig.RunAsync(["verify", "--drill", "crash", "--json", "r.json", .. s_all]));
        Assert.Equal(2, (int)JsonNode.Parse(File.ReadAllText(_rig["r.json"]))!["schema"]!);
        AssertAllReportsWritten();
        Assert.Matches("cache +crash +passed", _rig.Out);
    }

    [Fact]
    public async Task Up_writes_the_report_of_its_verification()
    {
        Assert.Equal(0, await _rig.RunAsync(["up", .. s_all]));
        AssertAllReportsWritten();
    }

    [Fact]
    public async Task A_failed_verification_is_written_too()
    {
        await _rig.RunAsync("up", "--skip-drills");
        _rig.Check = RedisInfra.Verification.VerificationStatus.Failed;
        Assert.Equal(1, await _rig.RunAsync("verify", "--markdown", "r.md"));
        Assert.Contains("## ❌", File.ReadAllText(_rig["r.md"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_report_has_the_deployments_facts()
    {
        await _rig.RunAsync("up", "--skip-drills");
        Assert.Equal(0, await _rig.RunAsync("verify", "--drill", "crash", "--json", "-"));
        var report = JsonNode.Parse(_rig.Out)!;
        Assert.Equal(2, (int)report["schema"]!);
        Assert.Equal("standalone", (string)report["deployments"]!["cache"]!["facts"]!["topology"]!);
    }

    [Theory]
    [InlineData("verify", "--json")]
    [InlineData("verify", "--html")]
    [InlineData("verify", "--markdown")]
    [InlineData("up", "--junit")]
    public async Task An_unwritable_report_path_fails_before_any_change_or_drill(string command, string option)
    {
        await _rig.RunAsync("up", "--skip-drills");
        var args = command == "up" ? new[] { "up", "-c", "content=two" } : ["verify", "--drill", "crash"];
        Assert.Equal(2, await _rig.RunAsync([.. args, option, "nowhere/report"]));
        MessageAssert.Contains($"error: {option} {_rig["nowhere/report"]}: ... [file-unwritable]", _rig.Error);
        Assert.Empty(_rig.DrillsRun);
        Assert.Equal("one", _rig.File);
    }

    [Fact]
    public async Task A_report_path_cannot_be_a_directory_and_HTML_cannot_go_to_stdout()
    {
        await _rig.RunAsync("up", "--skip-drills");
        Assert.Equal(2, await _rig.RunAsync("verify", "--html", "."));
        Assert.Equal(2, await _rig.RunAsync("verify", "--html", "-"));
        MessageAssert.Verify("error: --html -: ... [needs-file]", _rig.Error);
    }

    [Fact]
    public async Task Checking_a_report_path_does_not_create_or_change_the_file()
    {
        File.WriteAllText(_rig["old.html"], "of the last run");
        Assert.Equal(1, await _rig.RunAsync("verify", "--html", "old.html", "--markdown", "new.md")); // nothing is deployed
        Assert.Equal("of the last run", File.ReadAllText(_rig["old.html"]));
        Assert.False(File.Exists(_rig["new.md"]));
    }

    private void AssertAllReportsWritten()
    {
        Assert.Contains("<h1>Passed</h1>", File.ReadAllText(_rig["r.html"]), StringComparison.Ordinal);
        Assert.StartsWith("## ✅", File.ReadAllText(_rig["r.md"]), StringComparison.Ordinal);
        Assert.Equal("testsuites", XDocument.Load(_rig["r.xml"]).Root!.Name.LocalName);
    }
}
