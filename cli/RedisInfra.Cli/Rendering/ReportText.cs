using RedisInfra.Verification;
using Spectre.Console;

namespace RedisInfra.Cli.Rendering;

/// <summary>Prints a verification report on the terminal.</summary>
internal static class ReportText
{
    // These measurements usually fit 100 columns. The report files have more.
    private static readonly DrillNumber[] s_numbers =
    [
        DrillNumber.Detect, DrillNumber.Promote, DrillNumber.WriteGap, DrillNumber.ServerGap, DrillNumber.ReadGap, DrillNumber.Redundancy,
        DrillNumber.TotalLost, DrillNumber.ProbeGap,
    ];

    /// <summary>The measurements that are left out, in this order, if the table is too wide.</summary>
    private static readonly DrillNumber[] s_optional = [DrillNumber.Promote, DrillNumber.Detect, DrillNumber.ReadGap];

    public static void Write(IAnsiConsole console, VerificationReport report)
    {
        if (report.Stack is not null)
            console.WriteLine(DisplayText.TitleOf(report));
        console.Write(ChecksAndDrills(report, PageWidth.Of(console)).Draw());
        console.Write(Workloads(report).Draw());
        foreach (var (name, deployment) in report.Deployments)
            WriteApplications(console, name, deployment);
        foreach (var (name, deployment) in report.Deployments)
            WriteDetails(console, name, deployment);
        foreach (var (name, deployment) in report.Deployments)
            WriteMessageGaps(console, name, deployment);
    }

    private static CompactTable ChecksAndDrills(VerificationReport report, int width)
    {
        var rows = report.Deployments.SelectMany(deployment => RowsOf(deployment.Key, deployment.Value)).ToList();
        var table = new CompactTable();
        table.AddText("Deployment", rows.Select(row => row.Deployment));
        table.AddText("Verified", rows.Select(row => row.Verified));
        table.AddText("Status", rows.Select(row => row.Status));
        foreach (var number in s_numbers)
            table.AddNumbers(number.Title, rows.Select(row => row.CellOf(number)));

        // A column with a limit stays, because that limit may be why a drill failed.
        var drills = report.Deployments.Values.SelectMany(deployment => deployment.Drills).ToList();
        table.Fit(width, s_optional.Where(number => drills.TrueForAll(drill => number.LimitIn(drill) is null)).Select(number => number.Title));
        return table;
    }

    private static IEnumerable<Row> RowsOf(string name, DeploymentReport deployment)
    {
        yield return new(name, Checks(deployment), Status(Worst(deployment.Checks.Select(c => c.Status))), Value: null);
        foreach (var drill in deployment.Drills)
        {
            var status = drill.Inconclusive is true ? new("inconclusive", "yellow") : Status(drill.Status);
            yield return new(name, drill.Name, status, number => number.Of(drill));
            if (drill.Limits is { IsEmpty: false })
                yield return new("", "", "limit", number => number.LimitIn(drill));
        }

        foreach (var drill in DrillSummary.Of(deployment).Where(s => s.IsRepeated))
        {
            yield return new(name, $"{drill.Name} median", PassedCount(drill), number => drill.Of(number)?.Median);
            yield return new(name, $"{drill.Name} max", PassedCount(drill), number => drill.Of(number)?.Max);
        }
    }

    private static CompactTable Workloads(VerificationReport report)
    {
        var rows = report.Deployments.SelectMany(d => d.Value.Workloads.Select(workload => (Deployment: d.Key, Workload: workload))).ToList();
        var table = new CompactTable();
        table.AddText("Deployment", rows.Select(row => new TableCell(row.Deployment)));
        table.AddText("Workload", rows.Select(row => new TableCell(row.Workload.Name)));
        table.AddText("Status", rows.Select(row => Status(row.Workload.Status)));
        foreach (var number in WorkloadNumber.All)
            table.AddNumbers(number.Title, rows.Select(row => new TableCell(DisplayText.Of(number, row.Workload))));
        return table;
    }

    private static void WriteApplications(IAnsiConsole console, string name, DeploymentReport deployment)
    {
        foreach (var (index, line) in deployment.Drills.SelectMany(drill => ApplicationText.LinesOf(drill).Index()))
            console.WriteLine(index == 0 ? $"{name}: {line}" : line);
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

    private static TableCell PassedCount(DrillSummary drill) => new($"{drill.Count(VerificationStatus.Passed)} of {drill.Runs.Length}");

    private static VerificationStatus Worst(IEnumerable<VerificationStatus> all) =>
        all.Contains(VerificationStatus.Failed) ? VerificationStatus.Failed : VerificationStatus.Passed;

    private static TableCell Status(VerificationStatus status) => status switch
    {
        VerificationStatus.Passed => new("passed", "green"),
        VerificationStatus.Failed => new("failed", "red"),
        _ => new("n/a", "grey"),
    };

    /// <param name="Value">Reads a measurement. Null for the row of the checks, which has none.</param>
    private sealed record Row(TableCell Deployment, TableCell Verified, TableCell Status, Func<DrillNumber, double?>? Value)
    {
        public TableCell CellOf(DrillNumber number) => Value is null ? "" : DisplayText.Of(number, Value(number));
    }
}
