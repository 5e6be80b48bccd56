using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Kills every node and starts them all again at once, as after a power cut.</summary>
internal sealed class RestartDrill : DrillScript
{
    public override DrillKind Kind => DrillKind.Restart;

    public override string Effect =>
        "kills all nodes; requests fail until the data is loaded, and writes not yet on disk are lost";

    public override Fault Faults => Fault.Kill;

    public override bool FailsOver => false;

    public override IEnumerable<RunningNode> DisturbedNodes(RunningDeployment deployment, DrillTarget target) => deployment.Nodes;

    public override async Task RunAsync(DrillRun run)
    {
        await run.StepAsync(run.WaitForDurableWritesAsync);
        await run.StepAsync(() => run.Faults.RecordInJournalAsync(run.AllDeploymentNodes));
        await run.InjectAsync(() => run.Faults.KillAsync(run.AllDeploymentNodes));
        run.RecordAllNodesDown();
        await run.StepAsync(() => run.Faults.ReviveAsync(run.AllDeploymentNodes));
        run.EndFault();
        await run.WaitForRecoveryAsync();
    }

    public override string Summarize(DrillRun run) => "every node was killed and started again";

    protected override Applicability ApplicabilityTo(RunningDeployment deployment) =>
        Applicability.OnlyIf(Durability.PersistsData(deployment), otherwise: "without persistence, no data survives a restart [no-persistence]");

    protected override IEnumerable<RunningNode> PossibleTargets(RunningDeployment deployment) => deployment.Nodes;
}
