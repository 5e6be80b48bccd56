using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>What a drill saw of the applications and the probe. A finding is a warning, unless its budget is set.</summary>
internal sealed record WitnessReport
{
    private const int MaxNamed = 5;

    public ImmutableArray<ApplicationResult> Applications { get; init; } = [];

    /// <summary>Why the applications could not be judged. Null if they could.</summary>
    public string? WhyNotListed { get; init; }

    public TimeSpan? ProbeGap { get; init; }

    /// <summary>Null unless the probe outlasted the drill's wait.</summary>
    public string? ProbeProblem { get; init; }

    public DrillResult AddTo(DrillResult result) => result with
    {
        Applications = Applications.IsEmpty ? null : Applications,
        // The time of the others would pass for the time of all.
        ApplicationGapMs = Stuck.Count > 0 ? null : Applications.Max(application => application.BackMs),
        ProbeGapMs = ProbeGap is { } gap ? Math.Round(gap.TotalMilliseconds, 1) : null,
    };

    public IEnumerable<string> Problems(DrillBudget budget) => Findings(budget).Where(f => f.HasBudget).Select(f => f.Text);

    public IEnumerable<string> Warnings(DrillBudget budget) => Findings(budget).Where(f => !f.HasBudget).Select(f => f.Text);

    private List<ApplicationResult> Stuck => [.. Applications.Where(application => application.State == ApplicationState.Stuck)];

    private IEnumerable<(string Text, bool HasBudget)> Findings(DrillBudget budget)
    {
        var limitsApplications = budget.ApplicationGap is not null;
        if (Stuck is [_, ..] stuck)
        {
            var more = stuck.Count > MaxNamed ? $" and {stuck.Count - MaxNamed} more" : "";
            var names = string.Join(", ", stuck.Take(MaxNamed).Select(application => application.Title));
            yield return ($"{names}{more} did not move to the new primary [client-stuck]", limitsApplications);
        }

        if (WhyNotListed is { } reason)
            yield return ($"the applications were not judged, because the clients could not be listed: {reason} [clients-not-listed]", limitsApplications);
        if (ProbeProblem is { } problem)
            yield return ($"{problem} [probe-failed]", budget.ProbeGap is not null);
    }
}
