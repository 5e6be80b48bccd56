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
        var listings = await Task.WhenAll(running.Nodes.Select(node => ListAsync(nodes, node, running)));
        if (Array.TrueForAll(listings, listing => listing is null))
            return null;

        var groups =
            from clients in listings.SelectMany(listing => listing ?? [])
            group clients.Connections by (clients.Name, clients.User, clients.Address, clients.UsesTls) into same
            orderby same.Sum() descending
            select new ClientGroup(Node: "", same.Key.Name, same.Key.User, same.Key.Address, same.Sum()) { UsesTls = same.Key.UsesTls };
        var silent = running.Nodes.Where((_, index) => listings[index] is null).Select(node => node.Name);
        return new([.. groups], [.. silent]);
    }

    private static async Task<ImmutableArray<ClientGroup>?> ListAsync(RedisNodes nodes, RunningNode node, RunningDeployment running)
    {
        try
        {
            var reply = await nodes.TextAsync(node, Login.Operator, "CLIENT", "LIST");
            var groups =
                from line in reply.Split('\n')
                from client in ConnectedClient.ParseAll(line)
                where (running.OperatorPassword is not null || !MayBeMonitorLoop(client)) && !MayBeScript(client, running)
                group line by node.BothPorts is { } both ? client.LocalPort == both.Tls : running.Tls into ofPort
                from clients in ClientList.Parse(node.Name, string.Join('\n', ofPort))
                select clients with { UsesTls = ofPort.Key };
            return [.. groups];
        }
        catch (RedisNodeException)
        {
            return null;
        }
    }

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
