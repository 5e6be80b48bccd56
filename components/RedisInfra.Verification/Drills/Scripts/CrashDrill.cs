namespace RedisInfra.Verification;

/// <summary>
/// The primary is killed, and started again once another serves; where the platform starts it again by itself, and faster than anybody
/// notices, it leads on with what it has.
/// </summary>
internal sealed class CrashDrill : DrillScript
{
    public override async Task RunAsync(DrillRun run)
    {
        await run.BeginAsync();
        await run.StepAsync(() => run.Faults.KillAsync(run.Hit));
        await run.StepAsync(run.PromoteByHandAsync);
        await run.StepAsync(run.PromotedOrBackAsync);
        await run.StepAsync(run.WritesEverywhereAsync);
        await run.StepAsync(() => run.Faults.ReviveAsync(run.Hit));
        run.EndFault();
        await run.WholeAsync();
    }

    public override string Story(DrillRun run) =>
        run.Successor is null ? $"{run.Hit.Name} restarted before a replica was promoted [no-failover]" : base.Story(run);
}
