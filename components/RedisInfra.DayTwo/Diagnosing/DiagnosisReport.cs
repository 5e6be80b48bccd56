using System.Collections.Immutable;

namespace RedisInfra.DayTwo;

/// <summary>The result of <c>diagnose</c>.</summary>
/// <param name="Findings">The findings of all deployments, worst first.</param>
internal sealed record DiagnosisReport(
    string Stack, DateTimeOffset At, ImmutableArray<Finding> Findings, ImmutableArray<DeploymentEvidence> Deployments)
{
    /// <summary>Standing conditions that harm no application now, and may be intended.</summary>
    public ImmutableArray<Finding> Notes { get; init; } = [];

    public static DiagnosisReport Of(string stack, DateTimeOffset at, ImmutableArray<DeploymentEvidence> deployments)
    {
        var findings = deployments.SelectMany(evidence => FindingRules.Apply(new(stack, at, evidence)));
        var byHarm = FindingRanking.Order(findings, at).ToLookup(finding => finding.Harm is not Harm.None);
        return new(stack, at, [.. byHarm[true]], deployments) { Notes = [.. byHarm[false]] };
    }
}
