using System.Collections.Immutable;
using System.Globalization;
using Pulumi;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>Formats a verification for Pulumi's log and the stack's outputs.</summary>
internal static class VerificationSummary
{
    private static readonly DrillNumber[] s_summarizedNumbers =
        [DrillNumber.Detect, DrillNumber.Promote, DrillNumber.WriteGap, DrillNumber.TotalLost, DrillNumber.ApplicationGap, DrillNumber.ProbeGap];

    /// <summary>Says how many checks passed, and which deployments were not verified and why.</summary>
    /// <param name="report">Holds the deployments that this machine can reach.</param>
    public static string Of(IEnumerable<Redis> deployments, VerificationReport report)
    {
        var passed = report.Deployments.Values.Sum(d => d.Checks.Count(c => c.Status == VerificationStatus.Passed));
        var parts = new List<string>();
        if (passed > 0)
        {
            parts.Add(string.Create(CultureInfo.InvariantCulture, $"{passed} checks passed"));
        }

        var remarks = deployments.GroupBy(d => Remark(d.Resolved.Platform, report.Deployments.GetValueOrDefault(d.Plan.Deployment)), d => d.Plan.Deployment);
        foreach (var names in remarks)
        {
            if (names.Key is var (state, reason))
            {
                parts.Add($"{state}: {string.Join(", ", names)} ({reason})");
            }
        }

        return string.Join("; ", parts);
    }

    /// <summary>Formats one line for each drill and workload of a deployment.</summary>
    public static ImmutableArray<string> DrillsOf(string deployment, DeploymentReport report) =>
    [
        .. report.Drills.Select(drill => DrillLine(deployment, drill, report)),
        .. report.Workloads.Select(workload =>
            $"{deployment} {workload.Name} workload: {ResultText.Of(workload.Status)} ({workload.Detail}){RouteOf(report)}"),
    ];

    /// <summary>Logs the warnings and notes of a verification.</summary>
    public static void WriteNotes(VerificationReport report)
    {
        foreach (var (name, deployment) in report.Deployments)
        {
            if (deployment.WhyNotReached is { } reason)
                Log.Warn($"{name} is not verified, and its drills run in the next update that reaches it: {reason} [not-verified]");
            foreach (var check in deployment.Checks.Where(c => c.Warning is not null))
                Log.Warn($"{name}: {check.Name}: {check.Warning}");
            // One message for each drill, because the SDK does not keep separate ones in order.
            foreach (var drill in deployment.Drills.Where(drill => drill.Applications is not null))
                Log.Info($"{name}: {string.Join('\n', ApplicationText.LinesOf(drill))}");
            foreach (var warning in deployment.DrillWarnings)
                Log.Warn($"{name}: {warning}");
            foreach (var waiver in deployment.Facts?.WaiverNotes ?? [])
                Log.Info($"{name}: {waiver}");
            if (deployment.Facts?.RouteNote is { } note && !(deployment.Drills.IsEmpty && deployment.Workloads.IsEmpty))
                Log.Info($"{name}: {note} [tunnel-timings]");
        }
    }

    private static string DrillLine(string deployment, DrillResult drill, DeploymentReport report)
    {
        var route = drill.WriteGapMs is null ? "" : RouteOf(report);
        return $"{deployment} {drill.Name}: {ResultText.Of(drill)}{DetailOf(drill)}{route}";
    }

    private static string RouteOf(DeploymentReport report) => report.Facts?.RouteNote is { } note ? $" ({note})" : "";

    private static string DetailOf(DrillResult drill) =>
        ResultText.FiguresOf(drill, s_summarizedNumbers) is { Length: > 0 } figures ? figures : $" ({drill.Detail})";

    // Returns the remark on a deployment that this process did not verify. A deployment that it verified has none.
    private static (string State, string Reason)? Remark(RedisPlatform platform, DeploymentReport? report)
    {
        if (report is null)
        {
            return platform.VerifiesInside
                ? ("verified in the cluster", "see the log of the verification Job")
                : ("not verified", "this machine cannot reach the nodes; set platform.verificationImage to verify them in the cluster");
        }

        return report.WhyNotReached is { } reason ? ("not verified", reason) : null;
    }
}
