using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Proves that the server at a data node's address is that node.</summary>
/// <remarks>
/// A local node must work in its own data directory, because a copy or a renamed deployment has the same passwords. A container is identified by the
/// generated operator password, and with auth off by its run ID. A tunnel reaches a pod by its name.
/// </remarks>
internal static class NodeIdentity
{
    private static readonly TimeSpan s_commandTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Returns a problem if another server answers in the node's place, or else null.</summary>
    /// <exception cref="RedisNodeException">No server answers.</exception>
    public static async Task<string?> FindProblemAsync(VerificationContext context, RunningNode node)
    {
        if (node.Data is null || context.Deployment.Gateway is not null)
            return null;
        var difference = Path.IsPathRooted(node.Data) ? await CompareDirectoryAsync(context, node, node.Data) : await CompareRunIdAsync(context, node);
        return difference is null
            ? null
            : $"{node.Name}: another server answers at {node.Address}: {difference}. Stop that server or give this deployment other ports, then run `up` [wrong-server]";
    }

    private static async Task<string?> CompareDirectoryAsync(VerificationContext context, RunningNode node, string planned)
    {
        var reply = await context.Nodes.ListAsync(node, Login.Operator, "CONFIG", "GET", "dir");
        return reply is [_, { Length: > 0 } found] && !RealPath.AreSame(found, planned) ? $"it keeps its data in {found}, not in {planned}" : null;
    }

    // A daemon that cannot be reached from here proves nothing, so only another run ID or a stopped container counts.
    private static async Task<string?> CompareRunIdAsync(VerificationContext context, RunningNode node)
    {
        if (context.Deployment.OperatorPassword is not null || node.Control?.Partition?.Aside is not { } client)
            return null;
        var atAddress = InfoReply.Parse(await context.Nodes.TextAsync(node, Login.Operator, "INFO", "server"))["run_id"];
        var (output, _) = await new ShellCommands(context.Time).ReadAsync($"echo 'INFO server' | {client} 2>&1 || :", s_commandTimeout, CancellationToken.None);
        if (output.Contains("is not running", StringComparison.Ordinal) || output.Contains("No such container", StringComparison.Ordinal))
            return "the node's container is not running";
        return InfoReply.Parse(output)["run_id"] is { Length: > 0 } inContainer && inContainer != atAddress ? "it is not the server in the node's container" : null;
    }
}
