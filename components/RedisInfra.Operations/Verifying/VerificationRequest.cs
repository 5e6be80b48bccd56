using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>What to verify besides the checks.</summary>
internal sealed record VerificationRequest(ImmutableArray<DrillKind> Drills, int Repeat = 1)
{
    /// <summary>What the deployments are used for in the meantime, and with what result.</summary>
    public ImmutableSortedDictionary<WorkloadKind, WorkloadSettings> Workloads { get; init; } = ImmutableSortedDictionary<WorkloadKind, WorkloadSettings>.Empty;

    /// <summary>How long they are used at least; drills may take longer.</summary>
    public TimeSpan Usage { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>What drills may cost, as the stack file says now; null where there is none: as each deployment says.</summary>
    public DrillBudgets? Budgets { get; init; }

    /// <summary>Where drills note what they disturb; null where no later run could look.</summary>
    public IDrillJournal? Journal { get; init; }

    /// <summary>How many keys there were before the change that this run made, by deployment.</summary>
    public ImmutableDictionary<string, KeyCensus> Before { get; init; } = ImmutableDictionary<string, KeyCensus>.Empty;

    /// <summary>How many there were at the end of the last run that succeeded.</summary>
    public ImmutableDictionary<string, KeyCensus> Recorded { get; init; } = ImmutableDictionary<string, KeyCensus>.Empty;

    /// <summary>What one deployment is used for.</summary>
    public ImmutableSortedDictionary<WorkloadKind, WorkloadSettings> WorkloadsOf(string deployment) =>
        Workloads.RemoveRange(Workloads.Where(w => !w.Value.Deployments.IsEmpty && !w.Value.Deployments.Contains(deployment, StringComparer.Ordinal)).Select(w => w.Key));

    /// <summary>Of what an earlier run lost none is missed; what this one loses still is.</summary>
    public VerificationRequest AcceptingLoss() => this with { Recorded = ImmutableDictionary<string, KeyCensus>.Empty };
}
