using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Defines a drill that injects faults, with its steps.</summary>
internal abstract class DrillScript : DrillDefinition
{
    /// <summary>Decides from the plan alone whether the drill suits the deployment.</summary>
    public Applicability Suits(RunningDeployment deployment) => FailsOver && deployment.Shape.ReplicasPerPrimary == 0
        ? Applicability.No("there is no replica to take over [no-replica]")
        : ApplicabilityTo(deployment);

    /// <summary>Decides whether the drill suits the deployment, and whether its faults can be injected.</summary>
    public virtual async Task<Applicability> CheckApplicabilityAsync(VerificationContext context, CancellationToken cancellation)
    {
        if (Suits(context.Deployment) is { Applies: false } notApplicable)
            return notApplicable;
        return await FaultSupport.CheckAsync(Faults, [.. PossibleTargets(context.Deployment)], context.Commands, cancellation);
    }

    /// <summary>Waits for the roles that the drill needs. Returns whether they may have changed.</summary>
    public virtual Task<bool> WaitForSwitchoversAsync(VerificationContext context, CancellationToken cancellation) => Task.FromResult(false);

    /// <summary>Chooses the shard whose last failover is the oldest.</summary>
    /// <exception cref="DrillStepException">The drill must not start.</exception>
    public virtual Task<DrillTarget> ChooseTargetAsync(VerificationContext context, ImmutableArray<Shard> shards, CancellationToken cancellation) =>
        Task.FromResult(new DrillTarget([shards.MinBy(s => s.Epoch)!]));

    /// <summary>Returns the nodes that the fault stops or cuts off.</summary>
    public virtual IEnumerable<RunningNode> DisturbedNodes(RunningDeployment deployment, DrillTarget target) =>
        target.Shards.Select(shard => shard.Primary).Union(target.NodesInZone);

    /// <summary>Runs the steps. The run records the first problem and skips the remaining steps.</summary>
    public abstract Task RunAsync(DrillRun run);

    /// <summary>Summarizes a drill whose steps all succeeded.</summary>
    public virtual string Summarize(DrillRun run) => $"{run.NewPrimaryName} took over from {run.TargetNode.Name}";

    /// <summary>Checks what the drill needs from the deployment besides a replica and its faults.</summary>
    protected virtual Applicability ApplicabilityTo(RunningDeployment deployment) => Applicability.Yes;

    /// <summary>Returns the nodes into which the drill may inject a fault.</summary>
    protected virtual IEnumerable<RunningNode> PossibleTargets(RunningDeployment deployment) => deployment.DataNodes;
}
