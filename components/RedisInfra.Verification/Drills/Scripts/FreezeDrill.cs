using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Suspends the primary, and resumes it after a replica has been promoted. Any write that the old primary accepts after that is lost. The
/// primary is silent and refuses no connection, so this drill measures the write gap of a lost host.
/// </summary>
internal sealed class FreezeDrill : DrillScript
{
    public override DrillKind Kind => DrillKind.Freeze;

    public override string Effect =>
        "suspends a primary; writes fail until it is replaced, and the latest may be lost";

    public override Fault Faults => Fault.Freeze;

    public override bool FailsOver => true;

    public override bool HoldsFault => true;

    public override DrillBudget DefaultBudget(RunningDeployment deployment) => new() { WriteGap = FailoverTimes.AfterSilentFailure(deployment.Shape) };

    public override async Task RunAsync(DrillRun run)
    {
        await run.BeginAsync();
        await FreezeUntilFailoverAsync(run, [run.TargetNode]);
    }

    /// <summary>Suspends the nodes until all shards accept writes again, and then waits for the recovery.</summary>
    public static async Task FreezeUntilFailoverAsync(DrillRun run, ImmutableArray<RunningNode> nodes)
    {
        await run.InjectAsync(() => run.Faults.FreezeAsync(nodes));
        await run.StepAsync(run.WaitForPromotionAsync);
        await run.StepAsync(run.WaitForWritesOnAllShardsAsync);
        await run.StepAsync(run.WaitForSentinelsAsync);
        await run.StepAsync(run.WaitForMessagesAsync);
        await run.StepAsync(run.HoldFaultAsync);
        await run.StepAsync(() => run.Faults.ThawAsync(nodes));
        run.EndFault();
        await run.WaitForRecoveryAsync();
    }

    protected override Applicability ApplicabilityTo(RunningDeployment deployment) => Applicability.OnlyIf(
        deployment.Shape.Failover != FailoverMode.Manual,
        otherwise: "there is no automatic failover; a manual promotion starts by killing the hung primary, which the `crash` drill covers [manual-failover]");
}
