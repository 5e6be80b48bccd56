using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>The plan of one node: everything a platform needs to run it, except passwords and paths.</summary>
public sealed record NodePlan
{
    public required string Name { get; init; }

    public required NodeKind Kind { get; init; }

    public required NodeRole Role { get; init; }

    public required NodeAddress Address { get; init; }

    /// <summary>The shard of a cluster's node; null elsewhere.</summary>
    public int? Shard { get; init; }

    /// <summary>The node's address index (see <see cref="LayoutNode.Place"/>). Sentinels are numbered separately from data nodes.</summary>
    public required int Place { get; init; }

    /// <summary>The directives of <c>redis.conf</c> or <c>sentinel.conf</c>, in order.</summary>
    internal ImmutableArray<Directive> Directives { get; init; } = [];

    /// <summary>The node script's variables, as the text of <c>node.env</c>.</summary>
    public required string Facts { get; init; }

    /// <summary>Ports that the node listens on besides its own: the cluster bus.</summary>
    public ImmutableArray<int> FurtherPorts { get; init; } = [];

    /// <summary>Every port that the node listens on, those for clients first.</summary>
    public IEnumerable<int> Ports => ClientPorts.Concat(FurtherPorts);

    /// <summary>The path of the setting that determines the node's ports.</summary>
    public string PortSetting => SettingOf(Address.Port);

    /// <summary>The text of <c>redis.conf</c> or <c>sentinel.conf</c>.</summary>
    public string Configuration => Directive.Render(Directives);

    /// <summary>Null if clients can use only the port of <see cref="Address"/>.</summary>
    internal BothPorts? BothPorts { get; init; }

    /// <summary>Whether <see cref="TlsSettings.Port"/> determines the node's TLS port.</summary>
    internal bool HasOwnTlsPort { get; init; }

    internal ImmutableArray<int> ClientPorts => BothPorts is { } both ? [both.Plain, both.Tls] : [Address.Port];

    /// <summary>Returns the path of the setting that determines one of <see cref="Ports"/>.</summary>
    internal string SettingOf(int port)
    {
        if (HasOwnTlsPort && port == ClientPorts[^1])
            return "tls.port";
        return Kind == NodeKind.Sentinel ? "networking.sentinelPort" : "networking.port";
    }
}
