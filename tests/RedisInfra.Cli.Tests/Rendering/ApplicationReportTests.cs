using System.Text.Json.Nodes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Cli.Rendering.Html;
using RedisInfra.Verification;
using Spectre.Console;

namespace RedisInfra.Cli.Tests.Rendering;

/// <summary>A drill's applications in every format of the report.</summary>
public sealed class ApplicationReportTests
{
    private static readonly DrillResult s_drill = SampleReport.CrashRun with
    {
        ProbeGapMs = 4321,
        Applications =
        [
            new() { User = "orders", Name = "<b>|", Connections = 3, State = ApplicationState.Stuck, Detail = "not back after 20.0 s" },
            new() { User = "shop", Library = "go-redis", Version = "9.24", Connections = 12, State = ApplicationState.Back, BackMs = 6400, Detail = "back after 6.4 s" },
        ],
    };

    private static readonly VerificationReport s_report = new()
    {
        Deployments = new VerificationReport().Deployments.Add("cache", new() { Drills = [s_drill] }),
    };

    [Fact]
    public void Every_format_names_the_applications_and_the_probe_gap()
    {
        using var terminal = new StringWriter();
        var console = AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(terminal), Ansi = AnsiSupport.No });
        console.Profile.Width = 200;
        ReportText.Write(console, s_report);
        string[] markup = [MarkdownReport.Write(s_report), JUnitReport.Write(s_report), HtmlReport.Write(s_report)];

        Assert.All(markup.Append(terminal.ToString()), text =>
        {
            MessageAssert.Contains("orders ... 3 connections ... 20.0 s ... client-stuck", text.ReplaceLineEndings(" "));
            MessageAssert.Contains("shop ... go-redis 9.24 ... 6.4 s", text.ReplaceLineEndings(" "));
            Assert.Matches("4,?321", text);
        });
        Assert.All(markup, text => Assert.DoesNotContain("<b>|", text, StringComparison.Ordinal));
    }

    [Fact]
    public void The_JSON_has_the_applications()
    {
        var drill = JsonNode.Parse(s_report.ToJson())!["deployments"]!["cache"]!["drills"]![0]!;

        Assert.Equal(["stuck", "back"], drill["applications"]!.AsArray().Select(application => (string)application!["state"]!));
        Assert.Equal((6400, 4321), ((int)drill["applications"]![1]!["backMs"]!, (int)drill["probeGapMs"]!));
    }
}
