using System.Collections.Immutable;
using RedisInfra.Cli.Rendering;
using RedisInfra.Cli.Rendering.Html;
using RedisInfra.Verification;
using Spectre.Console;

namespace RedisInfra.Cli.Tests.Rendering;

public sealed class DrillLimitReportTests
{
    [Fact]
    public void Every_format_names_the_stack_and_shows_a_drills_limit_and_warning()
    {
        var drill = SampleReport.CrashRun with
        {
            WriteGapMs = 876,
            Limits = ImmutableSortedDictionary<string, double>.Empty.Add("writeGapMs", 987),
            Warnings = ["sluggish"],
        };
        var report = new VerificationReport { Stack = "canary" };
        report = report with { Deployments = report.Deployments.Add("cache", new() { Drills = [drill] }) };
        using var terminal = new StringWriter();
        var console = AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(terminal), Ansi = AnsiSupport.No });
        console.Profile.Width = 120;
        ReportText.Write(console, report);

        string[] formats =
        [
            terminal.ToString(), HtmlReport.Write(report), MarkdownReport.Write(report), JUnitReport.Write(report),
            report.ToJson(),
        ];

        Assert.All(formats, text => Assert.Matches("(?s)canary.*876.*limit.*987.*sluggish", text));
    }
}
