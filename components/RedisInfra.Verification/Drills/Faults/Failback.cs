using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Asks the node scripts to return the primary's role to a node, after a restart or a drill.</summary>
internal sealed class Failback(VerificationContext context, RunningNode primary, RunningNode target)
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);

    // The script ends by itself, unless it is waiting for data. Killing it earlier could leave the roles half exchanged.
    private static readonly TimeSpan s_commandSlack = TimeSpan.FromMinutes(3);

    private RunningNode _primary = primary;
    private string? _problem;

    /// <summary>The command that starts the switchover. Null if the node takes the role back by itself.</summary>
    private string? Command
    {
        get
        {
            var isPod = target.Control is not { Return: null };
            if (context.Shape.Failover == FailoverMode.Manual)
            {
                // The planned primary's pod takes the role back by itself. A stopping primary prefers the planned one.
                return isPod ? null : target.Control!.Switchover ?? _primary.Control!.Restart;
            }

            return _primary.HandOver is { } handOver
                ? $"env PROMOTABLE={ShellWord.Of(target.Address.ToString())} {handOver}"
                : target.Control?.Switchover;
        }
    }

    /// <summary>Switches over without losing writes. It cannot be cancelled.</summary>
    /// <exception cref="DrillStepException">The roles were not exchanged.</exception>
    public async Task RunAsync(TimeSpan timeout)
    {
        if (!await context.Wait.UntilAsync(TrySwitchOverAsync, timeout, s_pause, CancellationToken.None))
            throw new DrillStepException($"{target.Name} could not be promoted back: {_problem} [switchover-failed]");
    }

    /// <summary>
    /// Requests a switchover if one is due, and returns whether the roles are exchanged. The request is rejected while a
    /// switchover is in progress or the target is not ready, so the caller retries.
    /// </summary>
    private async Task<bool> TrySwitchOverAsync()
    {
        try
        {
            var replication = await context.Nodes.ReplicationAsync(target);
            // Another node may have taken over since the last attempt.
            _primary = context.Deployment.DataNodes.FirstOrDefault(node => node.Address == replication.Upstream) ?? _primary;
            if (replication.IsPrimary)
                _problem = $"it answers as a primary, but {_primary.Name} does not replicate from it";
            else
                _problem = await RequestSwitchoverAsync() ?? "the switchover did not complete";
            return await HasExchangedRolesAsync();
        }
        catch (RedisNodeException e)
        {
            _problem = e.Message;
            return false;
        }
    }

    /// <summary>Returns why the command failed, or null.</summary>
    private async Task<string?> RequestSwitchoverAsync() => Command is { } command
        ? await context.Wait.StartAsync(target, command, context.Shape.Handover + s_commandSlack, CancellationToken.None)
        : null;

    // The target's role alone proves nothing, because it may have restarted as a second primary with older data.
    private async Task<bool> HasExchangedRolesAsync()
    {
        var former = await context.Nodes.ReplicationAsync(_primary);
        if (former.IsSwitchingOver || former.Upstream != target.Address)
            return false;
        return (await context.Nodes.ReplicationAsync(target)).IsPrimary;
    }
}
