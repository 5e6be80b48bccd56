using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Decides under either engine which drills a deployment gets in this update, and what it owes afterwards.</summary>
/// <param name="last">Null if the deployment is new, or is known to change.</param>
/// <param name="configured">The drills and workloads that follow a change.</param>
internal sealed class DrillSchedule(string deployment, string revision, DrillHistory? last, VerificationRequest configured)
{
    private readonly List<DrillKind> _postponed = [];

    /// <summary>Whether the user leaves the drills and workloads to a later update.</summary>
    public bool Skips { get; init; }

    /// <summary>The history of the last update. Null if the deployment has changed since.</summary>
    public DrillHistory? Unchanged => last?.Revision == revision ? last : null;

    /// <summary>The history that holds until a verification has passed.</summary>
    public DrillHistory Pending => Unchanged ?? new(revision) { OwesAll = true };

    /// <summary>The drills of this update, in their order.</summary>
    public ImmutableArray<DrillKind> Due => Skips ? [] : [.. configured.Drills.Where(IsDue)];

    /// <summary>Whether the update is expected to store another history.</summary>
    public bool ChangesHistory => Unchanged is null || (Unchanged.WasSkipped && !Skips);

    /// <summary>Notes that a drill cannot run in this update. Later updates try it again, without the other drills.</summary>
    public void Postpone(DrillKind drill) => _postponed.Add(drill);

    public AppliedDeployment ApplyTo(RunningDeployment running)
    {
        var workloads = Pending.OwesAll && !Skips ? configured.Workloads : configured.Workloads.Clear();
        return new(running, HasChanged: Unchanged is null, configured with { Drills = Due, Workloads = workloads });
    }

    /// <param name="results">The lines for <see cref="DrillHistory.Results"/>.</param>
    public DrillHistory HistoryAfter(VerificationReport report, params IEnumerable<string> results)
    {
        if (!report.Reached(deployment) || !report.Deployments[deployment].Passed)
            return Pending;
        var hasWork = !configured.Drills.IsEmpty || !configured.WorkloadsOf(deployment).IsEmpty;
        if (Skips && hasWork)
            return Pending with { WasSkipped = Pending.OwesAll };

        var earlier = Pending.OwesAll ? [] : Pending.Results;
        return new(revision) { Postponed = [.. _postponed], Results = [.. earlier, .. results] };
    }

    private bool IsDue(DrillKind drill)
    {
        var isOwed = Pending.OwesAll || Pending.Postponed.Contains(drill);
        return isOwed && !_postponed.Contains(drill);
    }
}
