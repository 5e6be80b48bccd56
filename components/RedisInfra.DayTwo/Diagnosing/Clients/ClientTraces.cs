using System.Collections.Immutable;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>All evidence that names a client, as the nodes saw it. It is collected so that each proxy is asked only once.</summary>
internal sealed record ClientTraces
{
    public required ImmutableArray<ClientReply> Replies { get; init; }

    /// <summary>The groups in the logs of the nodes that are at <c>maxclients</c>.</summary>
    public required ImmutableArray<ClientGroup> Logged { get; init; }

    public required ImmutableArray<SlowCommand> SlowCommands { get; init; }

    public required ImmutableArray<Denial> Denials { get; init; }

    public required ImmutableArray<LoggedFault> Faults { get; init; }

    public IEnumerable<ConnectedClient> Listed => Replies.SelectMany(reply => ConnectedClient.ParseAll(reply.Text));

    public IEnumerable<SeenConnection> Connections => Replies.SelectMany(reply => ClientList.ConnectionsOf(reply.Node, reply.Text))
        .Concat(Logged.Select(ConnectionOf))
        .Concat(SlowCommands.Select(command => command.Connection))
        .Concat(Denials.Where(denial => !denial.IsOwn).Select(denial => denial.Connection))
        .Concat(Faults.Select(fault => fault.Connection))
        .OfType<SeenConnection>();

    public IEnumerable<ClientGroup> GroupBy(ClientOrigins origins) => Replies
        .SelectMany(reply => ClientList.Parse(reply.Node, reply.Text, origins, reply.EarlierText))
        .Concat(Logged.Select(group => group with { Origin = origins.Of(ConnectionOf(group)) }));

    // The log has no ports, so the clients behind a proxy stay unknown.
    private static SeenConnection ConnectionOf(ClientGroup logged) => new(logged.Node, logged.Address, Port: null);
}
