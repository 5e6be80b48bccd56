using System.Collections.Immutable;
using System.Text;
using System.Xml.Linq;
using RedisInfra.Cli.Rendering;
using RedisInfra.Cli.Rendering.Html;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Rendering;

/// <summary>A verification report as JUnit XML, as Markdown and on the console.</summary>
public sealed class ReportTests
{
    [Fact]
    public void JUnit_has_one_suite_per_deployment_and_one_case_per_check_or_run()
    {
        var suite = Assert.Single(XDocument.Parse(JUnitReport.Write(SampleReport.Bad)).Root!.Elements("testsuite"));
        Assert.Equal(("cache", "14", "3", "2"), ((string)suite.Attribute("name")!, (string)suite.Attribute("tests")!, (string)suite.Attribute("failures")!, (string)suite.Attribute("skipped")!));

        var crash = Case(suite, "crash 4 of 4");
        Assert.Equal("writes paused 9.0 s, allowed are 8.0 s", (string)crash.Element("failure")!.Attribute("message")!);
        Assert.Equal("9000", Property(crash, "writeGapMs"));
        Assert.Equal("2050", Property(crash, "detectMs"));
        Assert.Equal("no cluster", (string)Case(suite, "cluster").Element("skipped")!.Attribute("message")!);
        Assert.DoesNotContain(Case(suite, "graceful").Descendants("property"), p => (string)p.Attribute("name")! == "detectMs");
    }

    [Fact]
    public void JUnit_warns_of_the_writes_that_a_passed_drill_lost()
    {
        var suite = XDocument.Parse(JUnitReport.Write(SampleReport.Good)).Root!.Element("testsuite")!;
        var crash = Case(suite, "crash 1 of 3");
        Assert.Equal(("762", "2"), (Property(crash, "totalLost"), Property(crash, "acknowledgedLost")));
        MessageAssert.Contains("762 ... 2904", crash.Element("system-err")!.Value);
        Assert.Null(Case(suite, "graceful").Element("system-err"));
    }

    [Fact]
    public void JUnit_stays_well_formed_with_any_server_output()
    {
        var text = JUnitReport.Write(SampleReport.InjectionAttempt);
        var suite = XDocument.Parse(text).Root!.Element("testsuite")!;
        Assert.Contains("<script>alert(1)</script> & <b>", (string)suite.Attribute("name")!, StringComparison.Ordinal);
        Assert.Contains("]]>\ufffd\ufffd[31m\ufffd", suite.Descendants("failure").First().Value, StringComparison.Ordinal);
        Assert.DoesNotContain("<script", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Markdown_gives_the_verdict_the_drills_and_what_failed_in_full()
    {
        var text = MarkdownReport.Write(SampleReport.Bad);
        Snapshot.Matches(text, "report.verified.md");
        Assert.StartsWith("## ❌", text, StringComparison.Ordinal);
        MessageAssert.Contains("**replication** ... cache-2: its link to the primary is down", text);
        MessageAssert.Contains("| crash | ❌ 3 ... 4 | 2,050 ms (2,050 ms) | 2,310 ms (2,310 ms) | 2,550 ms (9,000 ms) |", text);
        MessageAssert.Contains("| restart | ... without persistence nothing outlives a restart | - |", text);
        MessageAssert.Contains("<summary> ... 5 ... 3 passed ... 1 failed ... 1 warning", text);
        Assert.True(text.IndexOf("| replication | failed", StringComparison.Ordinal) < text.IndexOf("| ping | passed", StringComparison.Ordinal));
    }

    [Fact]
    public void Markdown_is_not_broken_by_pipes_lines_or_markup()
    {
        var lines = MarkdownReport.Write(SampleReport.InjectionAttempt).Split(Environment.NewLine);
        var rows = lines.Where(l => l.Contains("| failed |", StringComparison.Ordinal)).ToList();
        Assert.All(rows, row => Assert.Contains(@"\| \`z\` &lt;script&gt;alert(1)&lt;/script&gt; &amp; &lt;b&gt;\*bold\*&lt;/b&gt;", row, StringComparison.Ordinal));
        Assert.Equal([3 + 1, 3 + 1], rows.Select(row => row.Replace(@"\|", "", StringComparison.Ordinal).Count(c => c == '|')));
        Assert.Equal(["<details>", "</details>"], lines.Where(l => l.StartsWith('<') && !l.StartsWith("<summary", StringComparison.Ordinal)));
        _ = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true).GetBytes(string.Concat(lines));
    }

    [Fact]
    public void The_console_table_fits_100_columns()
    {
        using var output = new StringWriter();
        var console = new Terminal(output, output, () => null, Interactive: false, Colour: false).Ansi();
        ReportText.Write(console, SampleReport.Bad);
        var lines = output.ToString().Split(Environment.NewLine);
        Assert.Equal(1 + 1 + 6 + 2 + 1 + 3, lines.TakeWhile(l => !l.StartsWith("failed:", StringComparison.Ordinal)).Count()); // no row is broken
        Assert.All(lines.TakeWhile(l => !l.StartsWith("failed:", StringComparison.Ordinal)), line => Assert.True(line.Length <= 100, line));
        Assert.Contains(lines, l => l.Contains("crash median", StringComparison.Ordinal) && l.Contains("2,550 ms", StringComparison.Ordinal));
        Assert.Contains(lines, l => l.Contains("crash max", StringComparison.Ordinal) && l.Contains("9,000 ms", StringComparison.Ordinal));
        MessageAssert.Contains("message gap ... crash 655 ms", output.ToString());
    }

    [Fact]
    public void Reports_show_each_waiver_with_its_reason()
    {
        var waivers = ImmutableSortedDictionary<string, string>.Empty.Add("replicas", "an outage is acceptable");
        var report = SampleReport.Of(("cache", SampleReport.Cache with { Facts = SampleReport.Cache.Facts! with { Waivers = waivers } }));
        using var output = new StringWriter();

        ReportText.Write(new Terminal(output, output, () => null, Interactive: false, Colour: false).Ansi(), report);

        string[] texts = [output.ToString(), MarkdownReport.Write(report), HtmlReport.Write(report)];
        Assert.All(texts, text => MessageAssert.Contains("replicas ... an outage is acceptable", text));
    }

    private static XElement Case(XElement suite, string name) => Assert.Single(suite.Elements("testcase"), c => (string)c.Attribute("name")! == name);

    private static string? Property(XElement testcase, string name) =>
        (string?)testcase.Descendants("property").Single(p => (string)p.Attribute("name")! == name).Attribute("value");
}
