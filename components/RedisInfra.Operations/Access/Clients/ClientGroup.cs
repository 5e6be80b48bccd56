using System.Collections.Immutable;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>A node's connections that have the same name, user and address.</summary>
/// <param name="Name">Empty for connections without a name. A final number is replaced by <c>*</c>.</param>
/// <param name="Address">The client's address, without its port. It is a proxy's if the client behind that is unknown.</param>
internal sealed record ClientGroup(string Node, string Name, string User, string Address, long Connections)
{
    /// <summary>The client's pod as <c>namespace/name</c>; null if it is unknown.</summary>
    public string? Pod => Origin?.Pod?.Name;

    /// <summary>Whether the group is from the log of a node at <c>maxclients</c>, which has only the count.</summary>
    public bool IsFromLog { get; init; }

    /// <summary>The number of connections that have sent nothing for a minute, without waiting for a message.</summary>
    public long? Idle { get; init; }

    /// <summary>The bytes of requests that the server has not run yet, and of replies that are not read yet.</summary>
    public long? BufferBytes { get; init; }

    /// <summary>The most frequent last command.</summary>
    public string? Command { get; init; }

    /// <summary>The last commands of the other connections. Applications without a name can share one group.</summary>
    internal ImmutableHashSet<string> OtherCommands { get; init; } = [];

    /// <summary>The last command of the connection that has the largest buffers.</summary>
    internal string? CommandOfLargestBuffer { get; init; }

    /// <summary>The commands that wait in transactions which stay open.</summary>
    internal long StuckCommands { get; init; }

    internal long Patterns { get; init; }

    /// <summary>Known only in <see cref="ConnectedApplications"/>.</summary>
    internal bool UsesTls { get; init; }

    internal ClientOrigin? Origin { get; init; }

    internal string Place => Origin?.Place ?? Address;

    internal string Description => $"{(Name.Length > 0 ? Name : "a client without a name")} (user {User}, at {Place})";

    internal bool LastSent(string command) => Command == command || OtherCommands.Contains(command);
}
