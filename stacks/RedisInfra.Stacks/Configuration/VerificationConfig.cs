using System.Collections.Immutable;
using System.ComponentModel;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The drills and workloads that run after an update that changed something. The checks always run.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record VerificationConfig
{
    /// <summary>The failure drills to run. The default is none, because drills disturb clients.</summary>
    public ImmutableArray<DrillKind> Drills { get; init; } = [];

    /// <summary>Upper limits on what drills measure. They also apply to <c>verify --drill</c>.</summary>
    public DrillBudgets Budgets { get; internal init; } = new();

    /// <summary>
    /// How long a drill may keep its fault after the failover, while a connected application or the probe is not back. That prolongs a stuck
    /// application's outage. The maximum is 2m. Default: 15s, or a larger <c>applicationGap</c> or <c>probeGap</c>; in production, 0s.
    /// </summary>
    public TimeSpan? Hold { get; init; }

    /// <summary>A URL of your application that each drill polls. A status from 200 to 299 is a success. If it fails before the fault, the drill does not start.</summary>
    /// <remarks><para>A user and password in the URL are sent as basic authentication. No report or log shows any part of the URL.</para></remarks>
    [Secret]
    public string? Probe { get; init; }

    /// <summary>Application workloads that run after a change, during the drills if there are any. Default: none.</summary>
    public ImmutableSortedDictionary<WorkloadKind, WorkloadSettings> Workloads { get; internal init; } =
        ImmutableSortedDictionary<WorkloadKind, WorkloadSettings>.Empty;

    /// <param name="deployments">The names of the stack's deployments.</param>
    internal static VerificationConfig Read(SettingsBinder binder, SettingNode node, IReadOnlyCollection<string> deployments)
    {
        var config = binder.Bind<VerificationConfig>(node, BudgetSettingsReader.Key, WorkloadSettingsReader.Key) with
        {
            Budgets = BudgetSettingsReader.Read(binder, node[BudgetSettingsReader.Key]),
            Workloads = WorkloadSettingsReader.Read(binder, node[WorkloadSettingsReader.Key], deployments),
        };
        binder.Add(VerificationRules.Validate(config.ToSettings()).Select(error => error.Under(node.Path)));
        return config;
    }

    /// <summary>Returns what runs after the checks, on the deployments that have changed.</summary>
    internal VerificationRequest ToRequest() => new(Drills) { Workloads = Workloads, Settings = ToSettings() };

    /// <summary>Returns the drills and budgets for a deployment's own settings. A deployment on Kubernetes passes them to its verification Job.</summary>
    internal VerificationSettings ToSettings() => new() { Drills = Drills, Budgets = Budgets, Hold = Hold, Probe = Probe };
}
