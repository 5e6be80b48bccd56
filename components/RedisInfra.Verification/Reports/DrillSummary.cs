using System.Collections.Immutable;

namespace RedisInfra.Verification;

/// <summary>All runs of one drill on one deployment. Measurements of failed runs are included.</summary>
internal sealed record DrillSummary(string Name, ImmutableArray<DrillResult> Runs)
{
    public bool IsRepeated => Runs.Length > 1;

    /// <summary>Failed if any run failed; not applicable if no run applied.</summary>
    public VerificationStatus Status
    {
        get
        {
            if (Count(VerificationStatus.Failed) > 0)
                return VerificationStatus.Failed;
            return Count(VerificationStatus.Passed) > 0 ? VerificationStatus.Passed : VerificationStatus.NotApplicable;
        }
    }

    /// <summary>The runs that reports show in detail, numbered from 1: the run with the largest write gap, and every failed run.</summary>
    public IEnumerable<(int Number, DrillResult Run)> NotableRuns
    {
        get
        {
            var numbered = Runs.Select((run, index) => (Number: index + 1, Run: run)).ToList();
            var worst = numbered.MaxBy(r => r.Run.WriteGapMs ?? -1).Number;
            return numbered.Where(r => r.Number == worst || r.Run.Status == VerificationStatus.Failed);
        }
    }

    public int Count(VerificationStatus status) => Runs.Count(r => r.Status == status);

    public NumberSpread? Of(DrillNumber number) => NumberSpread.Of(Runs.Select(number.Of));

    /// <summary>Returns the limit of the run with the largest value, because a default limit can differ between runs.</summary>
    internal double? LimitOf(DrillNumber number) => Runs.MaxBy(number.Of) is { } worst ? number.LimitIn(worst) : null;

    /// <summary>Summarizes a deployment's drills, in the order in which they first ran.</summary>
    public static ImmutableArray<DrillSummary> Of(DeploymentReport deployment) =>
        [.. deployment.Drills.GroupBy(d => d.Name, StringComparer.Ordinal).Select(g => new DrillSummary(g.Key, [.. g]))];
}
