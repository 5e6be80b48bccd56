using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Kills the primary, and starts it again after a replica has been promoted. Its host refuses connections meanwhile, so the failover need not
/// wait for a timeout. If the platform restarts the primary before a promotion, it remains the primary with the data that it recovered.
/// </summary>
internal sealed class CrashDrill : DrillScript
{
    public override DrillKind Kind => DrillKind.Crash;

    public override Fault Faults => Fault.Kill;

    public override bool FailsOver => true;

    // Lost writes are reported but not limited, because replication is asynchronous. Without automatic failover, the write gap is not limited
    // either if it is the platform that restarts the primary. The limit includes the detection time, because a failover falls back to the timeout.
    public override DrillBudget DefaultBudget(RunningDeployment deployment) =>
        deployment.Shape.Failover == FailoverMode.Manual && deployment.DataNodes.Any(n => n.Control?.Return is not null)
            ? new()
            : new() { WriteGap = FailoverTimes.AfterCrash(deployment.Shape) };

    public override async Task RunAsync(DrillRun run)
    {
        await run.BeginAsync();
        await run.StepAsync(() => run.Faults.KillAsync(run.TargetNode));
        await run.StepAsync(run.PromoteManuallyAsync);
        await run.StepAsync(run.WaitForPromotionOrRestartAsync);
        await run.StepAsync(run.WaitForWritesOnAllShardsAsync);
        await run.StepAsync(() => run.Faults.ReviveAsync(run.TargetNode));
        run.EndFault();
        await run.WaitForRecoveryAsync();
    }

    public override string Summarize(DrillRun run) =>
        run.NewPrimaryName is null ? $"{run.TargetNode.Name} restarted before a replica was promoted [no-failover]" : base.Summarize(run);
}
