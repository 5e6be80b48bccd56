using System.Collections.Immutable;

namespace RedisInfra.Operations;

/// <summary>The result of <c>diagnose</c>.</summary>
/// <param name="Findings">The findings of all deployments, worst first.</param>
internal sealed record DiagnosisReport(
    string Stack, DateTimeOffset At, ImmutableArray<Finding> Findings, ImmutableArray<DeploymentEvidence> Deployments)
{
    public static DiagnosisReport Of(string stack, DateTimeOffset at, ImmutableArray<DeploymentEvidence> deployments)
    {
        var findings = deployments.SelectMany(evidence => FindingRules.Apply(new(stack, at, evidence)));
        return new(stack, at, [.. findings.OrderBy(finding => finding.Severity)], deployments);
    }
}
