namespace RedisInfra.Topology;

/// <summary>Shell commands that isolate one node from the other nodes and its clients, and that run a client on the isolated side.</summary>
internal sealed record NodePartition
{
    /// <summary>The mechanism's name for the report, such as <c>docker network disconnect</c>.</summary>
    public required string Means { get; init; }

    /// <summary>A preflight check that fails with a reason if the node cannot be isolated. Null if no check is needed.</summary>
    public string? May { get; init; }

    /// <summary>Isolates the node.</summary>
    public required string Cut { get; init; }

    /// <summary>Reconnects the node. Does nothing if the node is not isolated.</summary>
    public required string Join { get; init; }

    /// <summary>
    /// Runs an unauthenticated <c>redis-cli</c> on the isolated side until its input ends. It reads one command per line and prints replies as lines.
    /// </summary>
    public required string Aside { get; init; }
}
