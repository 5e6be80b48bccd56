using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Performs a planned switchover, as a rolling update does.</summary>
internal sealed class GracefulDrill : DrillScript
{
    public override DrillKind Kind => DrillKind.Graceful;

    public override string Effect =>
        "switches a primary over, usually by restarting it; writes pause, and clients reconnect";

    public override Fault Faults => Fault.Switchover;

    public override bool FailsOver => true;

    public override bool IsAllowedInProduction => true;

    public override DrillBudget DefaultBudget(RunningDeployment deployment) =>
        new() { WriteGap = FailoverTimes.OfSwitchover(deployment.Shape), AcknowledgedLost = 0 };

    public override async Task RunAsync(DrillRun run)
    {
        if (run.TargetNode.HandOver is null)
            await run.StepAsync(() => run.Faults.RecordInJournalAsync(run.TargetNode));
        run.Begin([]);
        await run.InjectAsync(() => run.Faults.TriggerSwitchoverAsync(run.TargetNode));
        await run.StepAsync(run.WaitForPromotionAsync);
        await run.WaitForRecoveryAsync();
    }
}
