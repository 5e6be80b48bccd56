using System.Collections.Immutable;
using System.Globalization;
using System.Xml.Linq;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Rendering.Html;

/// <summary>Renders a deployment's drills in the HTML report: a table of measurements, and timelines of the notable runs.</summary>
internal static class DrillSection
{
    /// <param name="id">The prefix of the timelines' element ids.</param>
    public static XElement? Of(ImmutableArray<DrillSummary> drills, string id)
    {
        if (drills.IsEmpty)
            return null;
        var applicable = drills.Where(d => d.Status != VerificationStatus.NotApplicable).ToList();
        var table = applicable.Count == 0 ? null : Table(applicable);
        var notes = drills.Except(applicable).Select(d => Element.Of("p", "note", $"{d.Name}: not applicable: {d.Runs[0].Detail}"));
        var warnings = from run in drills.SelectMany(drill => drill.Runs)
                       from warning in run.Warnings ?? []
                       select Element.Of("p", "warning", $"Warning: {run.Name}: {warning}");
        var applications = drills.SelectMany(drill => drill.Runs).Select(ApplicationTable.Of);
        return Element.Section("Drills", table, applications, notes, warnings, Figures(applicable, id));
    }

    /// <summary>Renders a row per measurement and a column per drill. A repeated drill has two columns: the median and the maximum.</summary>
    private static XElement Table(List<DrillSummary> drills)
    {
        List<XElement> headerRows = [Element.Row(Element.Cell(), drills.Select(DrillHeader))];
        if (drills.Exists(d => d.IsRepeated))
            headerRows.Add(Element.Row(Element.Cell(), drills.SelectMany(Subheaders)));

        var measured = DrillNumber.All.Where(number => drills.Exists(d => d.Of(number) is not null));
        return Element.NumberTable(headerRows, measured.Select(number => MeasurementRow(drills, number)));
    }

    private static XElement DrillHeader(DrillSummary drill)
    {
        var columns = drill.IsRepeated ? 2 : 1;
        var runs = drill.IsRepeated ? Element.Of("small", "", $"{drill.Count(VerificationStatus.Passed)} of {drill.Runs.Length} runs passed") : null;
        return Element.ColumnHeader(Element.Attribute("colspan", columns), drill.Name, " ", DeploymentSection.Status(drill.Status), runs);
    }

    private static XElement[] Subheaders(DrillSummary drill) =>
        drill.IsRepeated ? [Element.ColumnHeader("median"), Element.ColumnHeader("max")] : [Element.Cell()];

    private static XElement MeasurementRow(List<DrillSummary> drills, DrillNumber number) => Element.Row(
        Element.RowHeader(number.Title, Element.Of("small", "", number.Meaning)),
        drills.SelectMany(drill => Cells(drill, number)));

    private static IEnumerable<XElement> Cells(DrillSummary drill, DrillNumber number)
    {
        var spread = drill.Of(number);
        if (drill.IsRepeated)
            yield return Element.Cell(DisplayText.Of(number, spread?.Median));
        yield return Element.Cell(DisplayText.Of(number, spread?.Max) + ResultText.LimitSuffix(number, drill.LimitOf(number)));
    }

    private static IEnumerable<XElement?> Figures(List<DrillSummary> drills, string id)
    {
        foreach (var (index, drill) in drills.Index())
        {
            foreach (var (number, run) in drill.NotableRuns)
                yield return Figure(drill, number, run, string.Create(CultureInfo.InvariantCulture, $"{id}-{index}-{number}"));
        }
    }

    /// <summary>Renders one run with its timeline. Returns null for a passed run that has no timeline.</summary>
    private static XElement? Figure(DrillSummary drill, int number, DrillResult run, string id)
    {
        var name = drill.IsRepeated ? string.Create(CultureInfo.InvariantCulture, $"{drill.Name}, run {number} of {drill.Runs.Length}") : drill.Name;
        var drawing = run.Timeline is { } timeline ? TimelineSvg.Draw(timeline, id, $"Drill {name}: writes, primaries and events over time") : null;
        var passed = run.Status == VerificationStatus.Passed;
        if (drawing is null && passed)
            return null;

        var failureBadge = run.Status == VerificationStatus.Failed ? DeploymentSection.Status(run.Status) : null;
        var detail = drill.IsRepeated && passed ? $"The longest write gap of all runs. {run.Detail}" : run.Detail;
        var caption = Element.Of("figcaption", "", Element.Of("h4", "", name, " ", failureBadge), Element.Of("p", "", detail));
        return Element.Of("figure", "", caption, drawing is null ? null : Element.Of("div", "wide", drawing));
    }
}
