using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Kills the primary and restarts it at once with an empty data directory. It must not return as the primary, because
/// its replicas would then discard their data.
/// </summary>
internal sealed class RebirthDrill : DrillScript
{
    public override DrillKind Kind => DrillKind.Rebirth;

    public override string Effect =>
        "kills a primary and deletes its files; writes fail until it is replaced, and the latest may be lost";

    public override Fault Faults => Fault.Rebirth;

    public override bool FailsOver => true;

    public override async Task RunAsync(DrillRun run)
    {
        await run.BeginAsync();
        await run.InjectAsync(() => run.Faults.RebirthAsync(run.TargetNode));
        run.EndFault();
        await run.StepAsync(run.WaitForPromotionAsync);
        await run.WaitForRecoveryAsync();
        await run.StepAsync(run.Faults.ClearJournalAsync);
    }
}
