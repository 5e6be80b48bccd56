using System.Text.RegularExpressions;
using System.Xml.Linq;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Rendering.Html;

/// <summary>Renders a diagnosis as one HTML page: the findings, and each deployment's charts and tables.</summary>
internal static partial class DiagnosisPage
{
    private const int MaxRows = 20;

    public static string Write(DiagnosisReport report)
    {
        var title = $"Redis diagnosis of stack {report.Stack}";
        var header = Element.Of("header", report.Findings.IsEmpty ? "passed" : "failed",
            Element.Of("p", "eyebrow", title),
            Element.Of("h1", "", report.Findings.IsEmpty ? "No findings" : DisplayText.Count(report.Findings.Length, "finding")),
            Element.Of("p", "lead", Figures.Time(report.At)));
        var deployments = report.Deployments.Select(deployment => SectionOf(deployment, report.At));
        var findings = report.Findings.Concat(report.Notes).Select(Of);
        return HtmlPage.Write(title, report.At, VerificationRun.Version, header, findings, deployments);
    }

    private static XElement Of(Finding finding)
    {
        var severity = finding.Harm is Harm.None ? "note" : WireName.Of(finding.Severity);
        return Element.Of("article", $"finding {severity}",
            Element.Of("h4", "", Element.Of("span", $"status {severity}", severity), Prose($" {finding.Deployment}: {finding.Summary}")),
            Element.Of("ul", "", finding.Evidence.Select(line => Element.Of("li", "", Prose(line)))),
            finding.Advice is null ? null : Element.Of("p", "", Prose($"{finding.Advice}.")),
            Element.Of("code", "", finding.Next));
    }

    private static XElement SectionOf(DeploymentEvidence deployment, DateTimeOffset now)
    {
        var tables = new EvidenceTables(deployment, MaxRows);
        var limits = tables.Limits().Select(limit => Element.Of("li", "", Prose(limit))).ToList();
        return Element.Of("section", "deployment",
            Element.Of("h2", "", deployment.Status.Name),
            Element.Of("p", "kind", deployment.Status.Topology),
            EventTimeline.Of(deployment, now),
            BarChart.OfNodes(deployment.Nodes),
            BarChart.OfPrefixes(deployment.Keys?.Prefixes ?? []),
            tables.All().Select(Of),
            limits.Count == 0 ? null : Element.Section("What is not known", Element.Of("ul", "failures", limits)));
    }

    private static XElement Of(EvidenceTable table)
    {
        string StyleOf(int column) => table.Columns[column].IsNumber ? "number" : "";

        var titles = table.Columns.Select(
            (column, index) => Element.Of("th", StyleOf(index), Element.Attribute("scope", "col"), column.Title));
        var rows = table.Rows.Select(row => Element.Row(row.Select((cell, index) => Element.Of("td", StyleOf(index), cell))));
        var content = Element.Of("table", "evidence", Element.Of("thead", "", Element.Row(titles)), Element.Of("tbody", "", rows));
        return Element.Section(
            table.Title,
            table.Note is null ? null : Element.Of("p", "note", table.Note),
            Element.Of("div", "wide", content));
    }

    /// <summary>Shows the commands that a sentence has in backticks as code.</summary>
    private static XElement Prose(string text) => Element.Of(
        "span", "", [.. QuotedCommand().Split(text).Select(object (part, index) => index % 2 == 0 ? part : Element.Of("code", "", part))]);

    // Any other backtick may be a part of a key's name.
    [GeneratedRegex(@"(?<!\S)`(?<command>(?:(?:\./)?redisinfra|pulumi|kubectl|docker|HOTKEYS|up|restart)\b[^`]*)`", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex QuotedCommand();
}
