using RedisInfra.Verification;
using Spectre.Console;

namespace RedisInfra.Cli.Rendering;

/// <summary>Prints a verification report on the terminal.</summary>
internal static class ReportText
{
    // These measurements fit a terminal of 120 columns. The report files have more.
    private static readonly DrillNumber[] s_numbers =
    [
        DrillNumber.Detect, DrillNumber.Promote, DrillNumber.WriteGap, DrillNumber.ServerGap, DrillNumber.ReadGap, DrillNumber.Redundancy,
        DrillNumber.TotalLost,
    ];

    public static void Write(IAnsiConsole console, VerificationReport report)
    {
        if (report.Stack is not null)
            console.WriteLine(DisplayText.TitleOf(report));
        console.Write(ChecksAndDrills(report));
        if (report.Deployments.Values.Any(d => !d.Workloads.IsEmpty))
            console.Write(Workloads(report));
        foreach (var (name, deployment) in report.Deployments)
            WriteDetails(console, name, deployment);
        foreach (var (name, deployment) in report.Deployments)
            WriteMessageGaps(console, name, deployment);
    }

    private static Table ChecksAndDrills(VerificationReport report)
    {
        var table = new Table().Border(TableBorder.None).AddColumns("Deployment", "Verified", "Status");
        foreach (var number in s_numbers)
            table.AddColumn(new TableColumn(number.Title).RightAligned());
        foreach (var (name, deployment) in report.Deployments)
        {
            table.AddRow([new Text(name), new Text(Checks(deployment)), Status(Worst(deployment.Checks.Select(c => c.Status)))]);
            foreach (var drill in deployment.Drills)
                AddDrill(table, name, drill);
            foreach (var drill in DrillSummary.Of(deployment).Where(s => s.IsRepeated))
            {
                table.AddRow([new Text(name), new Text($"{drill.Name} median"), PassedCount(drill), .. Numbers(n => drill.Of(n)?.Median)]);
                table.AddRow([new Text(name), new Text($"{drill.Name} max"), PassedCount(drill), .. Numbers(n => drill.Of(n)?.Max)]);
            }
        }

        return table;
    }

    private static void AddDrill(Table table, string deployment, DrillResult drill)
    {
        var status = drill.Inconclusive is true ? new Markup("[yellow]inconclusive[/]") : Status(drill.Status);
        table.AddRow([new Text(deployment), new Text(drill.Name), status, .. Numbers(n => n.Of(drill))]);
        if (drill.Limits is { IsEmpty: false })
            table.AddRow([Text.Empty, Text.Empty, new Text("limit"), .. Numbers(n => n.LimitIn(drill))]);
    }

    private static Table Workloads(VerificationReport report)
    {
        var numbers = DisplayText.MeasuredBy(report.Deployments.Values.SelectMany(d => d.Workloads));
        var table = new Table().Border(TableBorder.None).AddColumns("Deployment", "Workload", "Status");
        foreach (var number in numbers)
            table.AddColumn(new TableColumn(number.Title).RightAligned());
        foreach (var (name, deployment) in report.Deployments)
        {
            foreach (var workload in deployment.Workloads)
            {
                var values = numbers.Select(n => new Text(DisplayText.Of(n, workload)));
                table.AddRow([new Text(name), new Text(workload.Name), Status(workload.Status), .. values]);
            }
        }

        return table;
    }

    /// <summary>Prints the reasons that the tables have no room for: failures, warnings, and why a drill or workload did not apply.</summary>
    private static void WriteDetails(IAnsiConsole console, string name, DeploymentReport deployment)
    {
        foreach (var (failed, detail) in deployment.Failures)
            console.WriteLine($"failed: {name}: {failed}: {detail}");
        foreach (var check in deployment.Checks.Where(c => c.Warning is not null))
            console.WriteLine($"warning: {name}: {check.Name}: {check.Warning}");
        foreach (var warning in deployment.DrillWarnings)
            console.WriteLine($"warning: {name}: {warning}");
        foreach (var waiver in deployment.Facts?.WaiverNotes ?? [])
            console.WriteLine($"note: {name}: {waiver}");
        var skippedDrills = deployment.Drills.Where(d => d.Status == VerificationStatus.NotApplicable);
        foreach (var drill in skippedDrills.DistinctBy(d => d.Name, StringComparer.Ordinal))
            console.WriteLine($"not applicable: {name}: {drill.Name}: {drill.Detail}");
        foreach (var workload in deployment.Workloads.Where(w => w.Status == VerificationStatus.NotApplicable))
            console.WriteLine($"not applicable: {name}: {workload.Name}: {workload.Detail}");
        if (deployment.Facts?.RouteNote is { } note && !(deployment.Drills.IsEmpty && deployment.Workloads.IsEmpty))
            console.WriteLine($"note: {name}: {note}");
    }

    private static void WriteMessageGaps(IAnsiConsole console, string name, DeploymentReport deployment)
    {
        var gaps = deployment.Drills
            .Where(drill => drill.MessageGapMs is not null)
            .GroupBy(drill => drill.Name, drill => drill.MessageGapMs, StringComparer.Ordinal)
            .Select(runs => $"{runs.Key} {DisplayText.Of(DrillNumber.MessageGap, runs.Max())}")
            .ToList();
        if (gaps.Count > 0)
            console.WriteLine($"longest message gap of a subscriber: {name}: {string.Join(", ", gaps)}");
    }

    private static string Checks(DeploymentReport deployment)
    {
        var passed = deployment.Checks.Count(c => c.Status == VerificationStatus.Passed);
        var applicable = deployment.Checks.Count(c => c.Status != VerificationStatus.NotApplicable);
        return $"{passed} of {applicable} checks";
    }

    private static IEnumerable<Text> Numbers(Func<DrillNumber, double?> value) => s_numbers.Select(n => new Text(DisplayText.Of(n, value(n))));

    private static Text PassedCount(DrillSummary drill) => new($"{drill.Count(VerificationStatus.Passed)} of {drill.Runs.Length}");

    private static VerificationStatus Worst(IEnumerable<VerificationStatus> all) =>
        all.Contains(VerificationStatus.Failed) ? VerificationStatus.Failed : VerificationStatus.Passed;

    private static Markup Status(VerificationStatus status) => status switch
    {
        VerificationStatus.Passed => new("[green]passed[/]"),
        VerificationStatus.Failed => new("[red]failed[/]"),
        _ => new("[grey]not applicable[/]"),
    };
}
