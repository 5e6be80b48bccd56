using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Restarts the nodes of one deployment one at a time, primaries last, and only while the deployment is healthy.</summary>
/// <param name="status">Reads the deployment's current status.</param>
/// <param name="handBack">Switches back to the planned primary where clients need that. Throws a <see cref="CommandException"/> if that fails.</param>
/// <param name="upCommand">The command that updates the stack, for messages.</param>
internal sealed class RollingRestart(
    RunningDeployment deployment,
    Func<RunningDeployment, Task<DeploymentStatus>> status,
    Func<RunningDeployment, Task> handBack,
    string upCommand,
    TimeProvider time)
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(500);

    // Counts from the last progress. A node of an earlier release does not report the save before it stops.
    private readonly TimeSpan _timeout = TimeSpan.FromMinutes(5) + deployment.Shape.Stop;

    /// <param name="starting">Called before each node is stopped.</param>
    /// <param name="restarted">Called when the deployment is healthy again after a node's restart, with the elapsed time.</param>
    /// <returns>The number of nodes that were restarted.</returns>
    /// <exception cref="CommandException">A node did not restart, or the deployment did not become healthy. No further node was stopped.</exception>
    public async Task<int> RunAsync(
        IReadOnlyList<RunningNode> nodes, Action<RunningNode> starting, Action<RunningNode, TimeSpan> restarted, CancellationToken stop)
    {
        PlatformSupport.Require(DayTwoOperation.Restart, deployment);
        var maintenance = NodeMaintenance.Of(deployment, time);
        await maintenance.RequireSteadyAsync(stop);
        using var connections = new RedisNodes(deployment, time);
        var wait = new DataWait(deployment, connections, time);
        var healthy = await WaitUntilHealthyAsync(wait, afterRestart: false, stop);
        if (healthy.CodedProblems.FirstOrDefault(problem => nodes.Any(node => FullDisk.IsAbout(node, problem))) is { } full)
            throw CommandException.Failed("restart-failed", $"{full}. Nothing was stopped, because the node could neither save its data nor synchronize");
        var primariesLast = healthy.Nodes.OrderBy(current => current.Role == NodeRole.Primary);
        var ordered = primariesLast.SelectMany(current => nodes.Where(node => node.Name == current.Name)).ToList();
        foreach (var (index, node) in ordered.Index())
        {
            starting(node);
            var began = time.GetTimestamp();
            try
            {
                if (await maintenance.RestartAsync(node, wait, _timeout, stop) is { } failed)
                    throw CommandException.Failed("restart-failed", $"{node.Name}: {failed}. If the node is down, run `{upCommand}` to start it");
                await WaitUntilHealthyAsync(wait, afterRestart: true, stop);
            }
            catch (OperationCanceledException e) when (stop.IsCancellationRequested)
            {
                throw new InterruptedException(
                    $"{index} of {ordered.Count} nodes were restarted, and {node.Name} may be down. If `redisinfra status` shows a problem, run `{upCommand}`. Then run the same command again", e);
            }

            restarted(node, time.GetElapsedTime(began));
        }

        await handBack(deployment);
        return ordered.Count;
    }

    private async Task<DeploymentStatus> WaitUntilHealthyAsync(DataWait wait, bool afterRestart, CancellationToken stop)
    {
        static bool IsHealthy(DeploymentStatus status) => status.Problems.All(status.ServiceProblems.Contains);
        static bool Has(DeploymentStatus status, string code) => status.CodedProblems.Any(problem => problem.Code == code);
        // A restarted replica may still finish its sync on a small volume, because a snapshot is compressed.
        bool CannotRecover(DeploymentStatus status) => Has(status, Diagnosis.ExpiredCertificate) || (!afterRestart && Has(status, FullDisk.Code));

        var current = await wait.UntilAsync(() => status(deployment), read => IsHealthy(read) || CannotRecover(read), _timeout, s_pause, stop);
        if (IsHealthy(current))
            return current;
        var remedy = Has(current, FullDisk.Code) ? "A restart frees no space" : $"Run `{upCommand}` to repair the deployment";
        throw CommandException.Failed("deployment-unhealthy", $"{deployment.Name}: {string.Join("; ", current.Problems)}. No further node was stopped. {remedy}");
    }
}
