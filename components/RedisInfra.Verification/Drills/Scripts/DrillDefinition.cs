using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Declares one kind of drill. Production rules, proofs, budgets and Kubernetes rights are derived from it. Definitions are discovered, so a new one
/// is listed nowhere.
/// </summary>
internal abstract class DrillDefinition
{
    public static ImmutableArray<DrillDefinition> All { get; } =
    [
        .. typeof(DrillDefinition).Assembly.GetTypes()
            .Where(type => type.IsSubclassOf(typeof(DrillDefinition)) && !type.IsAbstract)
            .Select(type => (DrillDefinition)Activator.CreateInstance(type)!)
            .OrderBy(drill => drill.Kind),
    ];

    public abstract DrillKind Kind { get; }

    /// <summary>The drill's name in settings, flags and reports.</summary>
    public string Name => WireName.Of(Kind);

    /// <summary>What the drill does to the nodes and their clients. A preview prints it after the drill's name.</summary>
    public abstract string Effect { get; }

    /// <summary>The faults that the drill injects. It runs only where all of them are available.</summary>
    public abstract Fault Faults { get; }

    /// <summary>Whether a replica takes over. Such a drill needs a replica, and a proof counts it as a failover.</summary>
    public abstract bool FailsOver { get; }

    /// <summary>Whether the drill cannot lose writes, so that production allows it.</summary>
    public virtual bool IsAllowedInProduction => false;

    /// <summary>Whether the drill can keep its fault after the failover, while an application is not back.</summary>
    public virtual bool HoldsFault => false;

    public static DrillDefinition Of(DrillKind kind) => All.Single(drill => drill.Kind == kind);

    /// <summary>Returns the limits that apply if the user sets none. By default, no durable write may be lost.</summary>
    public virtual DrillBudget DefaultBudget(RunningDeployment deployment) =>
        new() { WriteGap = FailoverTimes.AfterColdStart(deployment.Shape), AcknowledgedLost = 0 };
}
