using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Kills the primary, and starts it again after a replica has been promoted. Its host refuses connections meanwhile, so a fast failover need not
/// wait for a timeout. If the platform restarts the primary before a promotion, it remains the primary with the data that it recovered.
/// </summary>
internal sealed class CrashDrill : DrillScript
{
    public override DrillKind Kind => DrillKind.Crash;

    public override string Effect =>
        "kills a primary; writes fail until it is replaced or restarted, and the latest may be lost";

    public override Fault Faults => Fault.Kill;

    public override bool FailsOver => true;

    public override bool HoldsFault => true;

    // Lost writes are reported but not limited, because replication is asynchronous.
    public override DrillBudget DefaultBudget(RunningDeployment deployment) => new() { WriteGap = WriteGapOf(deployment) };

    public override async Task RunAsync(DrillRun run)
    {
        await run.BeginAsync();
        await run.InjectAsync(() => run.Faults.KillAsync(run.TargetNode));
        if (!IsDownUntilRevived(run.Deployment))
        {
            await run.StepAsync(run.PromoteManuallyAsync);
            await run.StepAsync(run.WaitForPromotionOrRestartAsync);
            await run.StepAsync(run.WaitForWritesOnAllShardsAsync);
            if (!run.RestartsAutomatically)
                await run.StepAsync(run.HoldFaultAsync);
        }

        await run.StepAsync(() => run.Faults.ReviveAsync(run.TargetNode));
        run.EndFault();
        await run.WaitForRecoveryAsync();
    }

    public override string Summarize(DrillRun run) =>
        run.NewPrimaryName is null ? $"{run.TargetNode.Name} restarted before a replica was promoted [no-failover]" : base.Summarize(run);

    // The nodes of an earlier release, or of a user's own platform, may have no command for a manual failover.
    private static bool IsDownUntilRevived(RunningDeployment deployment) =>
        deployment.Shape.Failover == FailoverMode.Manual
        && deployment.DataNodes.Any(node => node.Control is { Failover: null, Return: null });

    private static TimeSpan WriteGapOf(RunningDeployment deployment)
    {
        var isReplacedAtOnce = deployment.Shape.Failover != FailoverMode.Manual && !deployment.IsFastFailoverOff;
        // This includes the detection time, because the fast failover falls back to it.
        if (isReplacedAtOnce || deployment.Service is not null)
            return FailoverTimes.AfterCrash(deployment.Shape);

        var restartsByItself = deployment.DataNodes.Any(node => node.Control?.Return is not null);
        return restartsByItself ? FailoverTimes.AfterCrashWithRestart(deployment.Shape) : FailoverTimes.AfterCrashWithElection(deployment.Shape);
    }
}
