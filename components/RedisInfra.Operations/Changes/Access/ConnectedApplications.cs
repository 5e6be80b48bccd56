using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>The applications' connections to all nodes of a deployment.</summary>
/// <param name="Groups">Summed over the nodes, the largest first.</param>
/// <param name="SilentNodes">The nodes that did not list their clients.</param>
internal sealed record ConnectedApplications(ImmutableArray<ClientGroup> Groups, ImmutableArray<string> SilentNodes)
{
    /// <summary>Returns null if no node answers.</summary>
    public static async Task<ConnectedApplications?> ReadAsync(RunningDeployment running, TimeProvider time)
    {
        if (!running.ReachableFromHere)
            return null;
        using var nodes = new RedisNodes(running, time);
        var listings = await Task.WhenAll(running.Nodes.Select(node => ListAsync(nodes, node)));
        if (Array.TrueForAll(listings, listing => listing is null))
            return null;

        var ports = running.Nodes.SelectMany((node, index) => SplitByPort(node, listings[index] ?? "", running)).ToList();
        var origins = await new ClientOriginReader(running, time).ReadAsync(
            listings.OfType<string>().SelectMany(ConnectedClient.ParseAll),
            [.. ports.SelectMany(port => ClientList.ConnectionsOf(port.Node, port.Lines))],
            CancellationToken.None);
        var groups =
            from port in ports
            from clients in ClientList.Parse(port.Node, port.Lines, origins)
            group clients by (clients.Name, clients.User, clients.Address, port.UsesTls) into same
            let count = same.Sum(clients => clients.Connections)
            orderby count descending
            select new ClientGroup(Node: "", same.Key.Name, same.Key.User, same.Key.Address, count)
            {
                Origin = same.First().Origin,
                UsesTls = same.Key.UsesTls,
            };
        var silent = running.Nodes.Where((_, index) => listings[index] is null).Select(node => node.Name);
        return new([.. groups], [.. silent]);
    }

    private static async Task<string?> ListAsync(RedisNodes nodes, RunningNode node)
    {
        try
        {
            return await nodes.TextAsync(node, Login.Operator, "CLIENT", "LIST");
        }
        catch (RedisNodeException)
        {
            return null;
        }
    }

    /// <summary>Returns the applications' lines of a reply, for each of the node's ports.</summary>
    private static IEnumerable<(string Node, bool UsesTls, string Lines)> SplitByPort(RunningNode node, string reply, RunningDeployment running) =>
        from line in reply.Split('\n')
        from client in ConnectedClient.ParseAll(line)
        where (running.OperatorPassword is not null || !MayBeMonitorLoop(client)) && !MayBeScript(client, running)
        group line by node.BothPorts is { } both ? client.LocalPort == both.Tls : running.Tls into ofPort
        select (node.Name, ofPort.Key, string.Join('\n', ofPort));

    // Each request of a probe or a node script is a short connection without a name. One that has sent no command may also be a
    // sentinel's, which tries TLS on a replica's plain-text port after a switch.
    private static bool MayBeScript(ConnectedClient client, RunningDeployment running)
    {
        var isOperator = client.User == AclUsers.Operator || running.OperatorPassword is null;
        var isAdministrative = client.Command.Split('|')[0] is "auth" or "ping" or "info" or "role" or "config" or "acl" or "client" or "cluster" or "sentinel";
        return client.Name is "" && (client.Command is "NULL" || (client.AgeSeconds <= 1 && isOperator && isAdministrative));
    }

    // Without passwords, the loop beside a node has no user of its own.
    private static bool MayBeMonitorLoop(ConnectedClient client) =>
        client is { Name: "", Command: "info" } && client.Host.StartsWith("127.", StringComparison.Ordinal);
}
