using System.Text.Json.Serialization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>The current status that a node reports. Values that it does not report are null.</summary>
public sealed record NodeStatus
{
    public required string Name { get; init; }

    /// <summary>The current role, which may differ from the planned role; null if the node does not answer.</summary>
    public NodeRole? Role { get; init; }

    /// <summary>The zone of the node's Kubernetes node, or <c>unknown</c>. Null on other platforms.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Zone { get; init; }

    /// <summary>The host and port at which clients and peers reach the node.</summary>
    public string? Address { get; init; }

    /// <summary>The server's product: <c>Redis</c> or <c>Valkey</c>.</summary>
    public string? Server { get; init; }

    /// <summary>The server's version, such as <c>8.8.0</c>.</summary>
    public string? Version { get; init; }

    /// <summary>How long the server's process has run.</summary>
    public long? UptimeSeconds { get; init; }

    /// <summary>The number of keys in all databases.</summary>
    public long? Keys { get; init; }

    /// <summary>For a replica, whether its link to the primary is up.</summary>
    public bool? Linked { get; init; }

    /// <summary>The replication lag, in bytes.</summary>
    public long? Behind { get; init; }

    /// <summary>The memory in use and its limit, in bytes.</summary>
    public long? Memory { get; init; }

    /// <inheritdoc cref="Memory"/>
    public long? MaxMemory { get; init; }

    public long? Clients { get; init; }

    public long? CommandsPerSecond { get; init; }

    /// <summary>The fraction of reads since the node started that found their key, from 0 to 1.</summary>
    public double? HitRate { get; init; }

    /// <summary>The time of the last RDB snapshot; null if there was none.</summary>
    public DateTimeOffset? Saved { get; init; }

    /// <summary>The node's replication offset.</summary>
    internal long? Offset { get; init; }
}
