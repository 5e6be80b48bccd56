using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Suspends every server in the zone whose loss would hurt most, and resumes them once all shards accept writes again.</summary>
internal sealed class ZoneDrill : DrillScript
{
    // The pods move one primary every 30 s.
    private static readonly TimeSpan s_spreadTimeout = TimeSpan.FromMinutes(3);

    public override DrillKind Kind => DrillKind.Zone;

    public override string Effect =>
        "suspends the nodes of one zone; writes fail until its primaries are replaced, and the latest may be lost";

    public override Fault Faults => Fault.Freeze;

    public override bool FailsOver => true;

    public override bool HoldsFault => true;

    public override DrillBudget DefaultBudget(RunningDeployment deployment) => Of(DrillKind.Freeze).DefaultBudget(deployment);

    public override async Task<Applicability> CheckApplicabilityAsync(VerificationContext context, CancellationToken cancellation)
    {
        if (await base.CheckApplicabilityAsync(context, cancellation) is { Applies: false } notApplicable)
            return notApplicable;
        if (context.Locator is null)
            return Applicability.No("this platform has no zones [unsupported-on-platform]");
        var locations = await context.Locator.LocateAsync(cancellation);
        var zones = locations.ByNode.Values.Select(location => location.Zone).ToHashSet(StringComparer.Ordinal);
        return zones.Count == 0 || zones.Contains(null)
            ? Applicability.No(Unknown(locations))
            : Applicability.OnlyIf(zones.Count > 1, otherwise: $"all nodes are in zone {zones.First()} [single-point-of-failure]");
    }

    /// <summary>Waits until the primaries have spread out after a rollout or an earlier drill.</summary>
    public override Task<bool> WaitForSwitchoversAsync(VerificationContext context, CancellationToken cancellation) => Polling.UntilAsync(
        async () => !(await ZonesOfAsync(context, await Shard.FindAsync(context.Deployment, context.Nodes), cancellation)).NeedsSwitchover,
        s_spreadTimeout, TimeSpan.FromSeconds(2), context.Time, cancellation);

    public override async Task<DrillTarget> ChooseTargetAsync(VerificationContext context, ImmutableArray<Shard> shards, CancellationToken cancellation)
    {
        var zones = await ZonesOfAsync(context, shards, cancellation);
        var zone = zones.Worst;
        // The outcome is known, and the drill would only keep the deployment down until its timeout.
        if (string.Join(" and ", zones.LossesWith(zone)) is { Length: > 0 } losses)
            throw new DrillStepException($"not started because zone {zone} holds {losses} [single-point-of-failure]");
        return new([.. zones.PrimariesIn(zone)]) { Zone = zone, NodesInZone = [.. zones.NodesIn(zone)] };
    }

    public override async Task RunAsync(DrillRun run)
    {
        await run.BeginAsync(run.Target.NodesInZone);
        await FreezeDrill.FreezeUntilFailoverAsync(run, run.Target.NodesInZone);
    }

    public override string Summarize(DrillRun run) =>
        $"zone {run.Target.Zone} was silent ({string.Join(", ", run.Target.NodesInZone.Select(node => node.Name))}), {base.Summarize(run)}";

    protected override Applicability ApplicabilityTo(RunningDeployment deployment) =>
        Applicability.OnlyIf(deployment.Shape.Failover != FailoverMode.Manual, otherwise: "there is no automatic failover [manual-failover]");

    protected override IEnumerable<RunningNode> PossibleTargets(RunningDeployment deployment) => deployment.Nodes;

    private static string Unknown(NodeLocations locations) => $"the zones are unknown: {locations.WhyUnknown} [placement-unknown]";

    private static async Task<FailureDomains> ZonesOfAsync(VerificationContext context, ImmutableArray<Shard> shards, CancellationToken cancellation)
    {
        var locations = await context.Locator!.LocateAsync(cancellation);
        return new(context.Deployment, shards, node => locations.ByNode.GetValueOrDefault(node.Name)?.Zone ?? throw new DrillStepException(Unknown(locations)));
    }
}
