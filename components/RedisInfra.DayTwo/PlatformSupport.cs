using System.Diagnostics.CodeAnalysis;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Decides whether a deployment's platform supports an operation, and names the alternative if it does not.</summary>
internal static class PlatformSupport
{
    /// <exception cref="CommandException">The operation is not supported for at least one deployment. The message lists each.</exception>
    public static void Require(DayTwoOperation operation, params IEnumerable<RunningDeployment> deployments)
    {
        var refusals = new List<string>();
        foreach (var deployment in deployments)
        {
            if (!IsSupported(operation, deployment, out var reason))
                refusals.Add($"{deployment.Name}: {reason}");
        }

        if (refusals.Count > 0)
            throw CommandException.Usage(string.Join(Environment.NewLine, refusals));
    }

    /// <summary>Returns whether the operation is supported. The reason is an error message without the deployment's name.</summary>
    public static bool IsSupported(DayTwoOperation operation, RunningDeployment deployment, [NotNullWhen(false)] out string? reason)
    {
        var alternative = deployment switch
        {
            { Service: { } service } => FindAlternativeOnManagedService(operation, service),
            { ReachableFromHere: false } => "Its nodes can't be reached from this machine. Use the platform's own tools",
            _ => FindAlternativeOnNodes(operation, deployment),
        };
        reason = alternative is null
            ? null
            : $"`{WireName.Of(operation)}` is not available on platform `{deployment.Platform}`. {alternative} [unsupported-on-platform]";
        return reason is null;
    }

    private static string? FindAlternativeOnManagedService(DayTwoOperation operation, RunningService service) => operation switch
    {
        DayTwoOperation.Restart => "The service restarts its nodes itself. On Azure Cache for Redis, `az redis force-reboot` restarts one",
        DayTwoOperation.Failover => "The service replaces a lost primary itself",
        DayTwoOperation.Repair => "The service repairs its nodes itself. Run `redisinfra verify` to check its state",
        DayTwoOperation.Logs => "The service exposes no server log. Send its diagnostic logs to Azure Monitor, or run `redisinfra connect -- SLOWLOG GET`",
        DayTwoOperation.Connect when service.NeedsToken => "Access keys are off. Run redis-cli with --tls, your object id as the user, and an Entra token as the password",
        _ => null,
    };

    // A platform of the user's own may supply only some of the node commands.
    private static string? FindAlternativeOnNodes(DayTwoOperation operation, RunningDeployment deployment) => operation switch
    {
        DayTwoOperation.Restart when deployment.Nodes.Any(n => n.Control is null) => "Restart the nodes with the platform's own tool",
        DayTwoOperation.Failover when deployment.DataNodes.Any(n => n.Control?.Failover is null || n.Control.Switchover is null) =>
            "Its nodes have no command for that. If an earlier release deployed them, run the update first",
        DayTwoOperation.Logs when !NodeMaintenance.Of(deployment, TimeProvider.System).HasLogs => "Read the log with the platform's own tool",
        _ => null,
    };
}
