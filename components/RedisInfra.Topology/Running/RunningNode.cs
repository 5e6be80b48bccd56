using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>One node of a running deployment.</summary>
public sealed record RunningNode
{
    public required string Name { get; init; }

    public required NodeKind Kind { get; init; }

    /// <summary>The planned role; after a failover the node may have another.</summary>
    public required NodeRole Role { get; init; }

    public required string Host { get; init; }

    public required int Port { get; init; }

    /// <summary>The shard of a cluster's node; null elsewhere.</summary>
    public int? Shard { get; init; }

    /// <summary>Commands that disrupt and recover the node. Null if the platform cannot disrupt a single node.</summary>
    [JsonInclude]
    internal NodeControl? Control { get; init; }

    /// <summary>
    /// A shell command that makes a primary switch over and keep running. Set only if the node cannot be controlled in any other way. Otherwise it is
    /// null, and <see cref="NodeControl.Restart"/> performs the switchover.
    /// </summary>
    public string? HandOver { get; init; }

    /// <summary>The location of the node's data, for display. Null if unknown.</summary>
    public string? Data { get; init; }

    /// <summary>The expected directives, with names and values as <c>CONFIG GET</c> prints them.</summary>
    public ImmutableSortedDictionary<string, string> Configuration { get; init; } =
        ImmutableSortedDictionary<string, string>.Empty;

    [JsonIgnore]
    public NodeAddress Address => new(Host, Port);

    /// <inheritdoc cref="NodePlan.BothPorts"/>
    [JsonInclude]
    internal BothPorts? BothPorts { get; init; }

    /// <summary>Creates the running node for a planned node.</summary>
    internal static RunningNode Of(NodePlan plan, NodeControl? control) => new()
    {
        Name = plan.Name,
        Kind = plan.Kind,
        Role = plan.Role,
        Host = plan.Address.Host,
        Port = plan.Address.Port,
        BothPorts = plan.BothPorts,
        Shard = plan.Shard,
        Control = control,
        Configuration = Verifiable(plan.Kind == NodeKind.Data ? plan.Directives : []),
    };

    // Uses a builder, because ToImmutableSortedDictionary builds a temporary tree and then copies it.
    private static ImmutableSortedDictionary<string, string> Verifiable(ImmutableArray<Directive> directives)
    {
        var values = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var directive in directives.Where(d => d.Verifiable))
            values.Add(directive.Name, directive.Value);
        return values.ToImmutable();
    }
}
