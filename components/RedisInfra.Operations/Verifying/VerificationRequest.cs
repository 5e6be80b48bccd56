using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>The drills, workloads and key count comparisons that a verification runs in addition to the checks.</summary>
internal sealed record VerificationRequest(ImmutableArray<DrillKind> Drills, int Repeat = 1)
{
    /// <summary>The workloads that run during the drills, with their targets.</summary>
    public ImmutableSortedDictionary<WorkloadKind, WorkloadSettings> Workloads { get; init; } = ImmutableSortedDictionary<WorkloadKind, WorkloadSettings>.Empty;

    /// <summary>The minimum duration of the workloads. They run longer if the drills take longer.</summary>
    public TimeSpan MinimumWorkloadDuration { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The current budgets, hold and probe. If null, those that each deployment was deployed with apply.</summary>
    public VerificationSettings? Settings { get; init; }

    /// <summary>Whether the stack is production, even if its deployments do not say so.</summary>
    public bool IsProduction { get; init; }

    /// <summary>The <see cref="SkippedParts"/> without which <c>verify</c> may pass.</summary>
    public IReadOnlyCollection<string> LeftOut { get; init; } = [];

    /// <summary>Records the nodes that drills disturb. Null if no later run could read the journal.</summary>
    public IDrillJournal? Journal { get; init; }

    /// <summary>If set, it replaces the restore drill, and tests the newest stored backup instead of a fresh one.</summary>
    public Func<RunningDeployment, CancellationToken, Task<DrillResult>>? DrillStoredBackups { get; init; }

    /// <summary>The key counts from before this run's change, by deployment.</summary>
    public ImmutableDictionary<string, KeyCensus> Before { get; init; } = ImmutableDictionary<string, KeyCensus>.Empty;

    /// <summary>The key counts from the end of the last successful run, by deployment.</summary>
    public ImmutableDictionary<string, KeyCensus> Recorded { get; init; } = ImmutableDictionary<string, KeyCensus>.Empty;

    /// <summary>Returns the deployment with this request's settings for the drills.</summary>
    public RunningDeployment ApplyTo(RunningDeployment deployment)
    {
        if (IsProduction)
            deployment = deployment with { IsProduction = true };
        return Settings is null ? deployment : deployment with { Budgets = Settings.Budgets, DrillHold = Settings.Hold, Probe = Settings.Probe };
    }

    /// <summary>Returns the workloads that apply to one deployment.</summary>
    public ImmutableSortedDictionary<WorkloadKind, WorkloadSettings> WorkloadsOf(string deployment)
    {
        bool Applies(WorkloadSettings workload) => workload.Deployments.IsEmpty || workload.Deployments.Contains(deployment, StringComparer.Ordinal);

        return Workloads.RemoveRange(Workloads.Where(entry => !Applies(entry.Value)).Select(entry => entry.Key));
    }
}
