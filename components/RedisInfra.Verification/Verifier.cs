using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Verifies a deployment that runs.</summary>
/// <param name="time">The clock of budgets and measurements.</param>
/// <param name="budgets">What drills may cost; default: what the deployment says of itself.</param>
/// <param name="journal">Where drills note what they disturb; default: nowhere.</param>
/// <param name="commands">What runs the commands by which drills disturb nodes; default: the shell.</param>
public sealed class Verifier(TimeProvider time, DrillBudgets? budgets = null, IDrillJournal? journal = null, INodeCommands? commands = null)
{
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(30); // a small host that comes up again starts a score of nodes at once

    private readonly SharedNodes _shared = new(time);
    private readonly VotePause _pause = new(time);
    private readonly INodeCommands _commands = commands ?? new ShellCommands(time);

    /// <summary>Until the result is disposed, counts, checks and facts of the deployment use the same connections.</summary>
    public IDisposable StayConnected(RunningDeployment deployment) => _shared.Use(deployment);

    /// <summary>Runs the checks that the deployment's shape asks for; each has 30 s to pass, or to find less amiss than before.</summary>
    public async Task<ImmutableArray<CheckResult>> CheckAsync(RunningDeployment deployment, CancellationToken cancellation)
    {
        using var use = _shared.Use(deployment);
        if (deployment.Service is not null)
            return await new ServiceChecks(SubjectOf(deployment, use.Nodes), time).RunAsync(s_settling, cancellation);
        return await new CheckRun(SubjectOf(deployment, use.Nodes), time).RunAsync(CheckList.All, s_settling, cancellation);
    }

    /// <summary>Counts the keys, once each shard has one that leads, or the patience is spent; null where nodes can't be asked from here.</summary>
    public async Task<KeyCensus?> CountAsync(RunningDeployment deployment, bool settles, CancellationToken cancellation)
    {
        if (deployment.Service is not null || !deployment.ReachableFromHere)
            return null;
        using var use = _shared.Use(deployment);
        return await KeyCensus.TakeAsync(deployment, use.Nodes, settles ? s_settling : TimeSpan.Zero, time, cancellation);
    }

    /// <summary>
    /// Injects one fault while an application writes and reads, and measures. Not started when the deployment isn't whole; whatever
    /// happens, the node that was disturbed is started again.
    /// </summary>
    public async Task<DrillResult> DrillAsync(
        RunningDeployment deployment, DrillKind kind, CancellationToken cancellation)
    {
        if (kind == DrillKind.Restore)
            return new() { Name = WireName.Of(kind), Status = VerificationStatus.NotApplicable, Detail = "no backup can be taken from here" };
        using var nodes = new RedisNodes(deployment, time);
        var budget = BudgetOf(deployment, kind);
        if (deployment.Service is not null)
            return await new ServiceDrill(SubjectOf(deployment, nodes), kind, budget, time).RunAsync(cancellation);
        return await new Drill(SubjectOf(deployment, nodes), kind, budget, _pause, time).RunAsync(cancellation);
    }

    /// <summary>What the deployment is: as planned, and as its nodes say that answer.</summary>
    public async Task<DeploymentFacts> DescribeAsync(RunningDeployment deployment)
    {
        using var use = _shared.Use(deployment);
        return await Describing.FactsAsync(SubjectOf(deployment, use.Nodes));
    }

    /// <summary>How the deployment's nodes are just now; nothing is waited for.</summary>
    public async Task<DeploymentStatus> StatusAsync(RunningDeployment deployment)
    {
        using var nodes = new RedisNodes(deployment, time);
        return await StatusReading.ReadAsync(SubjectOf(deployment, nodes));
    }

    /// <summary>
    /// Where nobody fails over by itself, and so nobody tells clients of another primary, the planned one leads again after a restart; loses no write.
    /// Null when it went well, else what didn't.
    /// </summary>
    public async Task<string?> HandBackAsync(RunningDeployment deployment)
    {
        using var nodes = new RedisNodes(deployment, time);
        return deployment.Shape.Failover != FailoverMode.Manual || await Shard.FindAsync(deployment, nodes) is not [{ Primary.Role: not NodeRole.Primary } shard]
            ? null
            : await Promotion.HandBackAsync(nodes, shard, DrillRun.PatienceWith(deployment.Shape), time);
    }

    /// <summary>Thaws what a drill that was killed left frozen, and starts what it left down.</summary>
    /// <param name="disturbed">The names of nodes; one that isn't there any more is left out.</param>
    public async Task<Healing> HealAsync(RunningDeployment deployment, IReadOnlyCollection<string> disturbed, CancellationToken cancellation)
    {
        using var nodes = new RedisNodes(deployment, time);
        return await new Healer(nodes, _commands, DrillRun.PatienceWith(deployment.Shape), time, cancellation)
            .HealAsync(deployment.Nodes.Where(n => disturbed.Contains(n.Name, StringComparer.Ordinal)));
    }

    internal DrillBudget BudgetOf(RunningDeployment deployment, DrillKind kind) => (budgets ?? deployment.Budgets).Of(kind).OrDefault(deployment, kind);

    private Subject SubjectOf(RunningDeployment deployment, RedisNodes nodes) => new(deployment, nodes)
    {
        ConnectAsync = async () => await ApplicationClient.ConnectAsync(deployment),
        Journal = journal ?? new NoJournal(),
        Commands = _commands,
        Time = time,
    };
}
