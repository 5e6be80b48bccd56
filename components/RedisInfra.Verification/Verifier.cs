using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Verifies a running deployment.</summary>
/// <param name="time">The clock for budgets and measurements.</param>
/// <param name="budgets">The drill budgets; default: the deployment's own.</param>
public sealed class Verifier(TimeProvider time, DrillBudgets? budgets = null)
{
    private static readonly TimeSpan s_settleTimeout = TimeSpan.FromSeconds(30); // a small host may start twenty nodes at once after a reboot

    private readonly SharedNodes _shared = new(time);
    private readonly VotePause _pause = new(time);

    /// <summary>Records the nodes that drills disturb. Default: no record.</summary>
    internal IDrillJournal? Journal { get; init; }

    /// <summary>Runs the commands that inject faults. Default: the deployment's tunnel, or else the shell.</summary>
    internal INodeCommands? Commands { get; init; }

    /// <summary>Locates the nodes of a deployment that has no tunnel.</summary>
    internal INodeLocator? Locator { get; init; }

    /// <summary>Shares connections among the deployment's key counts, checks and facts until the result is disposed.</summary>
    internal IDisposable StayConnected(RunningDeployment deployment) => _shared.Use(deployment);

    /// <summary>Runs the checks that apply to the deployment. A failing check is retried until 30 s pass without progress.</summary>
    public async Task<ImmutableArray<CheckResult>> CheckAsync(RunningDeployment deployment, CancellationToken cancellation)
    {
        using var lease = _shared.Use(deployment);
        if (deployment.Service is not null)
            return await new ServiceChecks(CreateContext(deployment, lease.Nodes), time).RunAsync(s_settleTimeout, cancellation);
        var context = CreateContext(deployment, lease.Nodes);
        var checks = deployment.External is { } external ? [.. CheckList.All, new GatewayCheck(), new ExternalCheck(external)] : CheckList.All;
        var results = await new CheckRun(context, time).RunAsync(checks, s_settleTimeout, cancellation);
        if (context.Locator is { } locator)
            results = results.Add(await PlacementCheck.RunAsync(context, locator, cancellation));
        return await Diagnosis.ExplainAsync(context, results);
    }

    /// <summary>Runs the checks that compare the deployment with its plan, once and without writing: shape and configuration, or a service's state.</summary>
    public async Task<ImmutableArray<CheckResult>> CompareAsync(RunningDeployment deployment, CancellationToken cancellation)
    {
        using var lease = _shared.Use(deployment);
        IEnumerable<Check> checks = deployment.Service is null ? [.. CheckList.Shape, new ConfigurationCheck()] : [new ServiceStateCheck(time)];
        return await new CheckRun(CreateContext(deployment, lease.Nodes), time).RunAsync(checks, TimeSpan.Zero, cancellation);
    }

    /// <summary>
    /// Counts the keys, optionally waiting until each shard has a primary or the timeout expires. Returns null if the nodes cannot be queried from
    /// here.
    /// </summary>
    internal async Task<KeyCensus?> CountAsync(RunningDeployment deployment, bool settles, CancellationToken cancellation)
    {
        if (deployment.Service is not null || !deployment.ReachableFromHere)
            return null;
        using var lease = _shared.Use(deployment);
        var census = await KeyCensus.TakeAsync(deployment, lease.Nodes, settles ? s_settleTimeout : TimeSpan.Zero, time, cancellation);
        var countedNodes = deployment.DataNodes.Where(n => census.Counted.Contains(n.Name));
        return census with { EmptyStarts = await EmptyStartReader.ReadAsync(lease.Nodes, countedNodes) };
    }

    /// <summary>
    /// Injects one fault while an application writes and reads, and measures the effect. The drill starts only if the deployment is healthy.
    /// The disturbed node is started again even if the drill fails.
    /// </summary>
    public async Task<DrillResult> DrillAsync(
        RunningDeployment deployment, DrillKind kind, CancellationToken cancellation)
    {
        if (DrillDefinition.Of(kind) is not DrillScript)
            return new() { Name = WireName.Of(kind), Status = VerificationStatus.NotApplicable, Detail = "no backup can be taken from here" };
        deployment = await DrillUser.ApplyAsync(deployment, time);
        using var nodes = new RedisNodes(deployment, time);
        if (deployment.Service is not null)
            return await new ServiceDrill(CreateContext(deployment, nodes), kind, BudgetOf(deployment, kind), time).RunAsync(cancellation);
        var drill = new Drill(CreateContext(deployment, nodes), kind, ConfiguredBudgetOf(deployment, kind), _pause, time) { HasRealClock = true };
        return await drill.RunAsync(cancellation);
    }

    /// <summary>Describes the deployment from its plan and from the nodes that answer.</summary>
    public async Task<DeploymentFacts> DescribeAsync(RunningDeployment deployment)
    {
        using var lease = _shared.Use(deployment);
        return await DeploymentFactsReader.FactsAsync(CreateContext(deployment, lease.Nodes));
    }

    /// <summary>Reads the current status of the deployment's nodes, without waiting for them to become healthy.</summary>
    public async Task<DeploymentStatus> StatusAsync(RunningDeployment deployment)
    {
        using var nodes = new RedisNodes(deployment, time);
        return await DeploymentStatusReader.ReadAsync(CreateContext(deployment, nodes));
    }

    /// <summary>
    /// Switches back to the planned primary without losing writes, if <c>REDIS_URL</c> names it.
    /// Returns null on success, or a description of the failure.
    /// </summary>
    internal async Task<string?> HandBackAsync(RunningDeployment deployment)
    {
        using var nodes = new RedisNodes(deployment, time);
        if (!deployment.Shape.NeedsFailback)
            return null;
        if (await Shard.FindAsync(deployment, nodes) is not [{ Primary.Role: not NodeRole.Primary } shard])
            return null;
        try
        {
            var failback = new Failback(CreateContext(deployment, nodes), shard.Primary, deployment.PlannedPrimary);
            await failback.RunAsync(DrillRun.StepTimeoutFor(deployment.Shape));
            return null;
        }
        catch (DrillStepException e)
        {
            return e.Message;
        }
    }

    /// <summary>Resumes, reconnects or restarts the nodes that a killed drill left disturbed.</summary>
    /// <param name="disturbed">The node names. Nodes that no longer exist are skipped.</param>
    internal async Task<Healing> HealAsync(RunningDeployment deployment, IReadOnlyCollection<string> disturbed, CancellationToken cancellation)
    {
        using var nodes = new RedisNodes(deployment, time);
        return await new Healer(deployment, nodes, CommandsOf(deployment), DrillRun.StepTimeoutFor(deployment.Shape), time, cancellation)
            .HealAsync(deployment.Nodes.Where(n => disturbed.Contains(n.Name, StringComparer.Ordinal)));
    }

    /// <summary>Runs the check of the outputs again, after drills.</summary>
    internal async Task<CheckResult> CheckOutputsAsync(RunningDeployment deployment, CancellationToken cancellation)
    {
        using var lease = _shared.Use(deployment);
        var checks = new CheckRun(CreateContext(deployment, lease.Nodes), time);
        return (await checks.RunAsync([new OutputsCheck()], s_settleTimeout, cancellation)).Single();
    }

    /// <summary>Returns false if a managed service's endpoint is private and does not answer.</summary>
    internal async Task<bool> IsReachableAsync(RunningDeployment service)
    {
        using var nodes = new RedisNodes(service, time);
        return (await ServiceChecks.ReachabilityAsync(CreateContext(service, nodes))).Applies;
    }

    /// <summary>Returns a problem for each data node in whose place another server answers. A node that does not answer is left out.</summary>
    internal async Task<IEnumerable<string>> FindWrongServersAsync(RunningDeployment deployment)
    {
        using var nodes = new RedisNodes(deployment, time);
        var context = CreateContext(deployment, nodes);
        var problems = await Task.WhenAll(deployment.DataNodes.Select(async node =>
        {
            try
            {
                return await NodeIdentity.FindProblemAsync(context, node);
            }
            catch (RedisNodeException)
            {
                return null;
            }
        }));
        return problems.OfType<string>();
    }

    /// <summary>Counts a managed service's keys through its endpoint. Updates do not compare these counts, because the service keeps no history.</summary>
    /// <exception cref="RedisNodeException">The endpoint cannot be queried.</exception>
    internal async Task<KeyCensus> CountServiceAsync(RunningDeployment deployment, CancellationToken cancellation)
    {
        using var lease = _shared.Use(deployment);
        var primaries = await FindPrimariesAsync(deployment, lease.Nodes);
        return await KeyCensus.TakeAsync(primaries, lease.Nodes, s_settleTimeout, time, cancellation);
    }

    /// <inheritdoc cref="ServicePrimaries.FindAsync"/>
    internal Task<RunningDeployment> FindPrimariesAsync(RunningDeployment service, RedisNodes nodes) =>
        ServicePrimaries.FindAsync(CreateContext(service, nodes));

    internal DrillBudget BudgetOf(RunningDeployment deployment, DrillKind kind) =>
        ConfiguredBudgetOf(deployment, kind).OrDefault(deployment, kind);

    private DrillBudget ConfiguredBudgetOf(RunningDeployment deployment, DrillKind kind) => (budgets ?? deployment.Budgets).Of(kind);

    private INodeCommands CommandsOf(RunningDeployment deployment) => Commands ?? new ShellCommands(time).For(deployment);

    private VerificationContext CreateContext(RunningDeployment deployment, RedisNodes nodes) => new(deployment, nodes)
    {
        ConnectAsync = async () => await ApplicationClient.ConnectAsync(deployment),
        Journal = Journal ?? new NullDrillJournal(),
        Commands = CommandsOf(deployment),
        Time = time,
        Locator = Locator ?? deployment.Gateway as INodeLocator,
    };
}
