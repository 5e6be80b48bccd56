using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Fails a report for what <c>verify</c> was asked to prove and did not. A part is named by the code of the reason why it was skipped.</summary>
/// <remarks>
/// <para><c>verify</c> has skipped nothing that you did not leave out. The report lists it only if it fails.</para>
/// </remarks>
internal static class SkippedParts
{
    private const string Unsupported = "unsupported-on-platform";

    /// <summary>The deployment has nothing that the drill tests, which is no gap if the drill ran on another one.</summary>
    private static readonly ImmutableArray<string> s_nothingToTest = ["no-replica", "no-persistence", "manual-failover", "no-backup-target"];

    /// <summary>A check could not run from here.</summary>
    private static readonly ImmutableArray<string> s_unchecked =
        ["private-endpoint", "entra-token-unavailable", "identity-not-assigned", "placement-unknown", "outputs-untested"];

    /// <summary>A check or a drill passed without one of its parts.</summary>
    private static readonly ImmutableArray<string> s_partlyChecked = ["outputs-untested", GatewayReport.Unknown, "clients-not-listed", "replay-inexact"];

    /// <summary>Every part that the user may leave out.</summary>
    public static ImmutableArray<string> Names { get; } =
    [
        .. s_nothingToTest, .. s_unchecked.Union(s_partlyChecked, StringComparer.Ordinal),
        "backups-in-claim", "crash-only", "no-node-control", "not-permitted", "single-point-of-failure", Unsupported,
    ];

    /// <summary>Adds the failed check <c>complete</c> to each deployment that has a skipped part which the user has not left out.</summary>
    public static VerificationReport AddTo(VerificationReport report, IReadOnlyCollection<string> leftOut)
    {
        var drilled = report.Deployments.Values.SelectMany(deployment => deployment.Drills)
            .Where(drill => drill.Status != VerificationStatus.NotApplicable)
            .Select(drill => drill.Name)
            .ToHashSet(StringComparer.Ordinal);
        var deployments = report.Deployments;
        foreach (var (name, deployment) in report.Deployments)
        {
            var skipped = Find(deployment, drilled).Where(skip => !leftOut.Contains(skip.Part, StringComparer.Ordinal)).Distinct().ToList();
            if (skipped.Count > 0)
                deployments = deployments.SetItem(name, deployment with { Checks = deployment.Checks.Add(Describe(skipped)) });
        }

        return report with { Deployments = deployments };
    }

    /// <param name="drilled">The drills that ran on any deployment.</param>
    private static IEnumerable<Skip> Find(DeploymentReport deployment, HashSet<string> drilled)
    {
        foreach (var check in deployment.Checks)
        {
            var isSkipped = check.Status == VerificationStatus.NotApplicable;
            if ((isSkipped ? PartIn(check.Detail, s_unchecked) : PartIn(check.Warning, s_partlyChecked)) is { } part)
                yield return new($"the {check.Name} check", part);
        }

        foreach (var drill in deployment.Drills)
        {
            var part = drill.Status == VerificationStatus.NotApplicable
                ? PartIn(drill.Detail, Names) ?? Unsupported
                : PartIn(string.Concat([drill.Detail, .. drill.Warnings ?? []]), s_partlyChecked);
            if (part is not null && !(s_nothingToTest.Contains(part, StringComparer.Ordinal) && drilled.Contains(drill.Name)))
                yield return new($"the {drill.Name} drill", part);
        }

        foreach (var workload in deployment.Workloads.Where(workload => workload.Status == VerificationStatus.NotApplicable))
            yield return new($"the {workload.Name} workload", Unsupported);
    }

    private static string? PartIn(string? message, ImmutableArray<string> parts) =>
        parts.FirstOrDefault(part => message?.Contains($"[{part}]", StringComparison.Ordinal) == true);

    private static CheckResult Describe(List<Skip> skipped)
    {
        var byPart = skipped.GroupBy(skip => skip.Part, skip => skip.Step, StringComparer.Ordinal).ToList();
        var gaps = string.Join("; ", byPart.Select(steps => $"{string.Join(", ", steps)} ({steps.Key})"));
        var options = string.Join(' ', byPart.Select(steps => $"--leave-out {steps.Key}"));
        return new("complete", VerificationStatus.Failed, $"skipped in whole or in part: {gaps}. Remove the cause, or add {options} [verification-incomplete]");
    }

    private sealed record Skip(string Step, string Part);
}
