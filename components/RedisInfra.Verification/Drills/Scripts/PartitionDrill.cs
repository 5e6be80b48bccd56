using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Isolates the primary from all other nodes, together with a client that keeps writing. Those writes are lost, so the primary must stop
/// accepting them. After the partition ends, it must become a replica.
/// </summary>
internal sealed class PartitionDrill : DrillScript
{
    /// <summary>From this detection time on, the primary must fence itself before the election. The fence needs up to four seconds.</summary>
    private static readonly TimeSpan s_slowerThanFence = TimeSpan.FromSeconds(5);

    public override DrillKind Kind => DrillKind.Partition;

    public override string Effect =>
        "cuts a primary off; writes fail until it is replaced, and those that it still accepts are lost";

    public override Fault Faults => Fault.Partition;

    public override bool FailsOver => true;

    public override bool HoldsFault => true;

    public override DrillBudget DefaultBudget(RunningDeployment deployment) => new()
    {
        WriteGap = FailoverTimes.AfterSilentFailure(deployment.Shape),
        TwoPrimaries = deployment.Shape.Detection >= s_slowerThanFence && !deployment.Shape.IsUnfenced ? TimeSpan.Zero : null,
    };

    public override async Task RunAsync(DrillRun run)
    {
        await run.StepAsync(run.StartIsolatedClientAsync);
        await run.BeginAsync();
        await run.InjectAsync(() => run.Faults.IsolateAsync(run.TargetNode));
        await run.StepAsync(run.WaitForPromotionAsync);
        await run.StepAsync(run.WaitForWritesOnAllShardsAsync);
        await run.StepAsync(run.WaitForSentinelsAsync);
        await run.StepAsync(run.WaitForMessagesAsync);
        await run.StepAsync(run.WaitForRejectedWritesAsync);
        await run.StepAsync(run.HoldFaultAsync);
        await run.StepAsync(() => run.Faults.ReconnectAsync(run.TargetNode));
        run.EndFault();
        await run.WaitForRecoveryAsync();
    }

    public override string Summarize(DrillRun run)
    {
        var means = run.TargetNode.Control!.Partition!.Means;
        var isolatedWrites = run.IsolatedPrimary.Summarize(run.FaultAt!.Value, run.EndedAt!.Value);
        return $"{run.NewPrimaryName} took over from {run.TargetNode.Name}, which was cut off ({means}) and {isolatedWrites}";
    }

    protected override Applicability ApplicabilityTo(RunningDeployment deployment) => Applicability.OnlyIf(
        deployment.Shape.Failover != FailoverMode.Manual,
        otherwise: "there is no automatic failover; a manual promotion during a partition leaves two primaries until you stop one [manual-failover]");
}
