using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>A deployment as the stack file or the program asks for it now.</summary>
/// <param name="Platform">The platform's kind.</param>
internal sealed record PlannedDeployment(string Platform, RedisTopology Topology, RedisSettings Settings, RedisPlan Plan)
{
    public string Name => Plan.Deployment;

    /// <summary>Null if the platform stores no record.</summary>
    public PlatformAccess? Access { get; init; }

    /// <summary>Whether the nodes publish their ports on a host that they share.</summary>
    public bool PublishesPorts { get; init; }

    /// <summary>The platform's settings that restart nodes when they change, such as the image.</summary>
    public string PlatformSettings { get; init; } = "";

    public DeploymentSpec ToSpec()
    {
        var rotations = Plan.Nodes.IsEmpty ? ImmutableSortedDictionary<string, int>.Empty : RotationCounters.Of(Settings);
        return new()
        {
            Name = Name,
            Platform = Platform,
            Topology = Plan.Topology,
            Shape = Plan.Shape,
            Nodes = [.. Plan.Nodes.Select(NodeSpec.Of)],
            Auth = Settings.Auth.Enabled,
            Tls = Settings.Tls.Enabled,
            Persistent = Settings.Persistence.Mode != PersistenceMode.None,
            Rotations = rotations,
            Fingerprint = Digest.Of($"{Plan.Fingerprint} {PlatformSettings} {string.Join(' ', rotations)}"),
        };
    }
}
