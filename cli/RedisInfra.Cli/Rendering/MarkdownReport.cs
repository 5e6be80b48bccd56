using System.Collections.Immutable;
using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Rendering;

/// <summary>Renders a verification report as GitHub Markdown, for a comment or a job summary.</summary>
internal static class MarkdownReport
{
    private static readonly DrillNumber[] s_numbers =
    [
        DrillNumber.Detect, DrillNumber.Promote, DrillNumber.WriteGap, DrillNumber.ServerGap, DrillNumber.ReadGap, DrillNumber.MessageGap,
        DrillNumber.Redundancy, DrillNumber.TotalAcknowledged, DrillNumber.TotalLost, DrillNumber.ConfirmedLost, DrillNumber.ProbeGap,
    ];

    public static string Write(VerificationReport report)
    {
        var text = new StringBuilder();
        var title = MarkdownText.Escaped(DisplayText.TitleOf(report));
        text.AppendLine(report.Passed ? $"## ✅ {title} passed" : $"## ❌ {title} failed");
        foreach (var (name, deployment) in report.Deployments)
        {
            text.AppendLine().AppendLine($"### {MarkdownText.Escaped(name)}");
            if (deployment.Facts is { } facts)
                text.AppendLine().AppendLine(MarkdownText.Escaped(string.Join(" · ", [facts.Topology, facts.Platform, .. facts.Servers])));
            if (deployment.Facts?.RouteNote is { } note)
                text.AppendLine().AppendLine($"Note: {MarkdownText.Escaped(note)}.");
            foreach (var waiver in deployment.Facts?.WaiverNotes ?? [])
                text.AppendLine().AppendLine(MarkdownText.Escaped(waiver));
            AppendFailures(text, deployment);
            AppendDrills(text, deployment);
            AppendWorkloads(text, deployment.Workloads);
            AppendChecks(text, deployment);
        }

        return text.ToString();
    }

    private static void AppendFailures(StringBuilder text, DeploymentReport deployment)
    {
        if (!deployment.Passed)
            text.AppendLine();
        foreach (var (name, detail) in deployment.Failures)
            text.AppendLine($"- **{MarkdownText.Escaped(name)}** failed: {MarkdownText.Escaped(detail)}");
    }

    private static void AppendDrills(StringBuilder text, DeploymentReport deployment)
    {
        var drills = DrillSummary.Of(deployment);
        bool IsShown(DrillNumber n) => drills.Any(d => d.LimitOf(n) is not null || (s_numbers.Contains(n) && d.Of(n) is not null));
        var numbers = DrillNumber.All.Where(IsShown).ToList();
        if (drills.IsEmpty)
            return;
        text.AppendLine();
        MarkdownText.Row(text, ["Drill", "Passed", .. numbers.Select(n => n.Title)]);
        MarkdownText.Row(text, ["---", "---", .. numbers.Select(_ => "---:")]);
        foreach (var drill in drills)
            MarkdownText.Row(text, [MarkdownText.Escaped(drill.Name), Outcome(drill), .. numbers.Select(n => Cell(drill, n))]);
        if (drills.Any(d => d.IsRepeated))
            text.AppendLine().AppendLine("Repeated drills show the median, with the maximum in parentheses.");
        foreach (var run in deployment.Drills)
            AppendApplications(text, run);
        foreach (var warning in deployment.DrillWarnings)
            text.AppendLine().AppendLine($"Warning: {MarkdownText.Escaped(warning)}");
    }

    private static void AppendApplications(StringBuilder text, DrillResult run)
    {
        if (run.Applications is not { } applications)
            return;
        text.AppendLine().AppendLine($"**{MarkdownText.Escaped(ApplicationText.HeadingOf(run))}**").AppendLine();
        MarkdownText.Row(text, ["Application", "Client", "Outcome"]);
        MarkdownText.Row(text, ["---", "---", "---"]);
        foreach (var application in applications)
        {
            string[] cells = [application.Title, ApplicationText.ClientOf(application), ApplicationText.OutcomeOf(application)];
            MarkdownText.Row(text, cells.Select(MarkdownText.Escaped));
        }
    }

    private static void AppendWorkloads(StringBuilder text, ImmutableArray<WorkloadResult> workloads)
    {
        if (workloads.IsEmpty)
            return;
        var numbers = DisplayText.MeasuredBy(workloads);
        text.AppendLine();
        MarkdownText.Row(text, ["Workload", "Status", .. numbers.Select(n => n.Title)]);
        MarkdownText.Row(text, ["---", "---", .. numbers.Select(_ => "---:")]);
        foreach (var workload in workloads)
        {
            var values = numbers.Select(n => DisplayText.Of(n, workload));
            MarkdownText.Row(text, [MarkdownText.Escaped(workload.Name), DisplayText.Of(workload.Status), .. values]);
        }
    }

    private static string Outcome(DrillSummary drill)
    {
        if (drill.Status == VerificationStatus.NotApplicable)
            return $"not applicable: {MarkdownText.Escaped(drill.Runs[0].Detail)}";
        var symbol = drill.Status == VerificationStatus.Passed ? "✅" : "❌";
        return $"{symbol} {drill.Count(VerificationStatus.Passed)} of {drill.Runs.Length}";
    }

    private static string Cell(DrillSummary drill, DrillNumber number)
    {
        if (drill.Of(number) is not { } spread)
            return "-";
        var median = DisplayText.Of(number, spread.Median);
        var figure = drill.IsRepeated ? $"{median} ({DisplayText.Of(number, spread.Max)})" : median;
        return figure + ResultText.LimitSuffix(number, drill.LimitOf(number));
    }

    private static void AppendChecks(StringBuilder text, DeploymentReport deployment)
    {
        if (deployment.Checks.IsEmpty)
            return;
        var passed = deployment.Checks.Count(c => c.Status == VerificationStatus.Passed);
        var failed = deployment.Checks.Count(c => c.Status == VerificationStatus.Failed);
        var warnings = deployment.Checks.Count(c => c.Warning is not null);
        var summary = $"{DisplayText.Count(deployment.Checks.Length, "check")}: {passed} passed, {failed} failed";
        if (warnings > 0)
            summary += $", {DisplayText.Count(warnings, "warning")}";

        text.AppendLine().AppendLine("<details>").AppendLine($"<summary>{summary}</summary>");
        text.AppendLine();
        MarkdownText.Row(text, ["Check", "Status", "Detail"]);
        MarkdownText.Row(text, ["---", "---", "---"]);
        foreach (var check in deployment.Checks.OrderByDescending(c => c.Status == VerificationStatus.Failed))
        {
            var detail = MarkdownText.Escaped(check.Detail);
            if (check.Warning is { } warning)
                detail += $"<br>warning: {MarkdownText.Escaped(warning)}";
            MarkdownText.Row(text, [MarkdownText.Escaped(check.Name), DisplayText.Of(check.Status), detail]);
        }

        text.AppendLine().AppendLine("</details>");
    }
}
