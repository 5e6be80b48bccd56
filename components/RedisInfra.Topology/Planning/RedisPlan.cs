using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace RedisInfra.Topology;

/// <summary>The plan of a deployment: its nodes, bootstrap settings, endpoints and expected shape.</summary>
public sealed record RedisPlan
{
    public required string Deployment { get; init; }

    /// <summary>The topology's kind.</summary>
    public required string Topology { get; init; }

    public required ExpectedShape Shape { get; init; }

    /// <summary>Data nodes first, then sentinels; the planned primary of each shard before its replicas.</summary>
    public required ImmutableArray<NodePlan> Nodes { get; init; }

    /// <summary>What clients connect to, by purpose: primary, replica, sentinel, seed.</summary>
    public required ImmutableSortedDictionary<string, ImmutableArray<NodeAddress>> Endpoints { get; init; }

    /// <summary>The name by which sentinels know the primary; null without sentinels.</summary>
    public string? SentinelMaster { get; init; }

    /// <summary>The metrics exporter's address; null without monitoring.</summary>
    public NodeAddress? Exporter { get; init; }

    /// <summary>The web UI's port on the loopback interface. Null without a web UI.</summary>
    public int? UiPort { get; init; }

    /// <summary>The bootstrap script's variables, as the text of <c>deployment.env</c>.</summary>
    public required string Facts { get; init; }

    public IEnumerable<NodePlan> DataNodes => Nodes.Where(n => n.Kind == NodeKind.Data);

    public IEnumerable<NodePlan> Sentinels => Nodes.Where(n => n.Kind == NodeKind.Sentinel);

    /// <summary>How each data node's memory is divided. Null for a managed service.</summary>
    internal MemoryBudget? Memory { get; init; }

    /// <inheritdoc cref="Addressing.SeedService"/>
    internal NodeAddress? SeedService { get; init; }

    /// <inheritdoc cref="RunningDeployment.PrimaryService"/>
    internal NodeAddress? PrimaryService => Shape.HasPrimaryService ? Endpoints[EndpointPurpose.Primary][0] : null;

    /// <summary>The addresses for external clients. Null if all clients use the nodes' own.</summary>
    internal ExternalAccess? External { get; init; }

    /// <summary>The IPv4 subnet of the nodes' addresses, if only a machine that is on it can reach them. Otherwise null.</summary>
    internal string? Subnet { get; init; }

    /// <summary>Changes whenever the plan of any node does.</summary>
    public string Fingerprint
    {
        get
        {
            using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
            foreach (var part in Nodes.SelectMany(n => new[] { n.Name, n.Configuration, n.Facts }).Append(Facts).Append($"{Exporter}"))
                hash.AppendData(Encoding.UTF8.GetBytes(part));
            return Convert.ToHexStringLower(hash.GetCurrentHash());
        }
    }
}
