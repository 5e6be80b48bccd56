using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>What a drill saw of the applications and the probe. A finding about the applications is a warning, unless their budget is set.</summary>
internal sealed record WitnessReport
{
    private const int MaxNamed = 5;

    private const string NodeLossRisk = "and if that node loses power, which no drill can test, the client hangs for about 15 minutes unless you set "
        + "a socket timeout, as `outputs --library` prints, or `platform.primaryService.everyNode: true` [proxy-on-other-node]";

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
        ApplicationGapMs = Applications.Any(application => application.IsLeftBehind)
            ? null
            : Applications.Max(application => application.SlowestPartMs),
        ProbeGapMs = ProbeGap is { } gap ? Math.Round(gap.TotalMilliseconds, 1) : null,
    };

    public IEnumerable<string> Problems(DrillBudget budget) => Findings(budget).Where(f => f.Fails).Select(f => f.Text);

    public IEnumerable<string> Warnings(DrillBudget budget) => Findings(budget).Where(f => !f.Fails).Select(f => f.Text);

    /// <summary>Returns null if no application matches.</summary>
    private string? Name(Func<ApplicationResult, bool> matches)
    {
        var titles = Applications.Where(matches).Select(application => application.Title).ToList();
        return titles.Count == 0 ? null : ShortList.Of(titles, MaxNamed);
    }

    private IEnumerable<(string Text, bool Fails)> Findings(DrillBudget budget)
    {
        var limitsApplications = budget.ApplicationGap is not null;
        if (Name(application => application.State == ApplicationState.Stuck) is { } stuck)
            yield return ($"{stuck} did not move to the new primary [client-stuck]", limitsApplications);
        if (Name(application => application.State == ApplicationState.PartlyBack) is { } partly)
            yield return ($"{partly} came back only in part [client-partly-back]", limitsApplications);
        if (Name(application => application.Doubt == ApplicationDoubt.Errors) is { } suspects)
            yield return ($"commands keep failing on the new primary, and may be those of {suspects} [client-partly-back]", limitsApplications);

        // An application that has ended or paused does not count towards the budget.
        if (Name(application => application.Doubt == ApplicationDoubt.Absent) is { } absent)
            yield return ($"{absent} did less after the fault than before it, and the drill cannot tell why [client-unconfirmed]", false);
        if (Name(application => application.Hop == ProxyHop.OtherMachine) is { } exposed)
            yield return ($"{exposed} connected through a proxy on another Kubernetes node, {NodeLossRisk}", false);
        if (Name(application => application.Hop == ProxyHop.Unknown) is { } unlocated)
            yield return ($"{unlocated} may have connected through a proxy on another Kubernetes node, {NodeLossRisk}", false);
        if (WhyNotListed is { } reason)
            yield return ($"the applications were not judged, because the clients could not be listed: {reason} [clients-not-listed]", limitsApplications);
        if (ProbeProblem is { } problem)
            yield return ($"{problem} [probe-failed]", true);
    }
}
