using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>The drills that an update will run on one deployment.</summary>
internal sealed record DrillForecast
{
    public ImmutableArray<DrillKind> Kinds { get; init; } = [];

    /// <summary>Whether an earlier update left the drills to this one.</summary>
    public bool IsOwed { get; init; }

    /// <summary>Whether a drill that moves the primary ends with a switchover back.</summary>
    public bool SwitchesBack { get; init; }

    public VerificationSettings Settings { get; init; } = new();

    /// <summary>False for a managed service, which ends a fault itself.</summary>
    public bool CanHold { get; init; }

    public bool DisturbsClients => Kinds.Any(kind => DrillDefinition.Of(kind).Faults != Fault.None);

    /// <summary>Leaves out the drills that the plan already rules out.</summary>
    public static DrillForecast Of(PlannedDeployment next, VerificationSettings settings, IEnumerable<DrillKind> due, bool isOwed)
    {
        var asPlanned = new RunningDeployment
        {
            Name = next.Name,
            Topology = next.Plan.Topology,
            Platform = next.Platform,
            Shape = next.Plan.Shape,
            Nodes = [.. next.Plan.Nodes.Select(node => RunningNode.Of(node, control: null))],
        };
        bool Suits(DrillKind kind) => DrillDefinition.Of(kind) is not DrillScript script || script.Suits(asPlanned).Applies;

        return new()
        {
            Kinds = [.. due.Where(next.OffersDrill).Where(Suits)],
            IsOwed = isOwed,
            SwitchesBack = next.Plan.Shape.NeedsFailback,
            Settings = settings,
            CanHold = !next.Plan.Nodes.IsEmpty,
        };
    }

    public IEnumerable<(string Name, string Fact)> Facts()
    {
        if (Kinds.IsEmpty)
            yield break;
        var owed = IsOwed ? ", because they have not passed since the last change" : "";
        var back = SwitchesBack && DisturbsClients ? "; a drill that moves the primary ends with a switchover back" : "";
        yield return ("drills", $"run after the checks{owed}{back}");
        foreach (var drill in Kinds.Select(DrillDefinition.Of))
            yield return ($"{drill.Name} drill", drill.Effect + HoldOf(drill));
        if (Settings.Probe is not null && DisturbsClients)
            yield return ("probe", "is polled during each drill, and must succeed before the fault");
    }

    // Production allows no drill in an update that could hold its fault.
    private string HoldOf(DrillDefinition drill)
    {
        var limit = FaultHold.LimitOf(Settings.Hold, Settings.Budgets.Of(drill.Kind), isProduction: false);
        return CanHold && drill.HoldsFault && limit > TimeSpan.Zero
            ? $"; may hold the fault up to {Duration.Format(limit)} longer, which prolongs a stuck application's outage"
            : "";
    }
}
