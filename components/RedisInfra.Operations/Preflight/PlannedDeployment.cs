using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The desired state of a deployment, from the stack file or the program.</summary>
/// <param name="Platform">The platform's kind.</param>
internal sealed record PlannedDeployment(string Platform, RedisTopology Topology, RedisSettings Settings, RedisPlan Plan)
{
    public string Name => Plan.Deployment;

    /// <summary>Null if the platform stores no record.</summary>
    public PlatformAccess? Access { get; init; }

    /// <summary>The name under which the platform stores the data. Under another name the deployment starts empty. Null if it is not known.</summary>
    public string? DataName { get; init; }

    /// <summary>Two deployments with the same value would share their data. Null if it is not known.</summary>
    public string? DataPlace => (Plan.Nodes.IsEmpty ? DataName : Access?.GlobalLocation) is { } place ? $"{Platform} {place}" : null;

    /// <summary>Whether <see cref="PlatformSettings"/> has a secret reference, or free text that may be a secret.</summary>
    public bool PlatformMayHoldSecret { get; init; }

    /// <summary>The passwords that are not generated, by user.</summary>
    public ImmutableDictionary<string, SuppliedPassword> Passwords { get; init; } = [];

    /// <summary>The platform's own guards.</summary>
    public PlatformChangeRules Rules { get; init; } = new();

    /// <summary>Adds the commands that control the nodes, which a record does not hold, to a running deployment.</summary>
    public Func<RunningDeployment, RunningDeployment> WithControls { get; init; } = running => running;

    /// <summary>What changes the platform's resources besides the plan, such as the image.</summary>
    public string PlatformSettings { get; init; } = "";

    /// <inheritdoc cref="DeploymentSpec.RedisVersion"/>
    public Version? RedisVersion { get; init; }

    /// <summary>Null if the settings name the image, or the platform has none.</summary>
    public ServerChoice? ServerChoice { get; init; }

    /// <summary>What the plan assumes about the pods that run.</summary>
    public DeployedServer Found { get; init; } = DeployedServer.None;

    /// <summary>Whether the settings leave it open if there is a primary Service.</summary>
    public bool MayKeepAddresses { get; init; }

    /// <summary>The errors of settings that suit a new deployment, but not what this one keeps.</summary>
    public ImmutableArray<SettingError> KeptDefaultErrors { get; init; } = [];

    /// <summary>Returns a node's revision on this platform. Null if the platform stores no record.</summary>
    public Func<NodePlan, NodeRevision>? RevisionOf { get; init; }

    /// <inheritdoc cref="DeploymentSpec.ProxyRevision"/>
    public Func<string?> ProxyRevision { get; init; } = () => null;

    /// <inheritdoc cref="DeploymentSpec.GatewayRevision"/>
    public Func<string?> GatewayRevision { get; init; } = () => null;

    /// <inheritdoc cref="DeploymentSpec.Arguments"/>
    public ImmutableSortedDictionary<string, string>? Arguments { get; init; }

    /// <summary>Whether the scheduled backups run only once the user has installed a timer.</summary>
    public bool NeedsBackupTimer { get; init; }

    /// <summary>Null if the environment is not compared with that of the last update.</summary>
    public ProductionChoice? Production { get; init; }

    /// <summary>The size that a managed service will have. Null if it is not known.</summary>
    public string? ServiceSize { get; init; }

    /// <summary>Returns false for a drill that the platform never runs.</summary>
    public Func<DrillKind, bool> OffersDrill { get; init; } = _ => true;

    public DeploymentSpec ToSpec()
    {
        var rotations = Plan.Nodes.IsEmpty ? ImmutableSortedDictionary<string, int>.Empty : RotationCounters.Of(Settings);
        return new()
        {
            Name = Name,
            Platform = Platform,
            Topology = Plan.Topology,
            Shape = Plan.Shape,
            Nodes = [.. Plan.Nodes.Select(node => NodeSpec.Of(node) with { Revision = RevisionOf?.Invoke(node) })],
            RedisVersion = RedisVersion,
            ProxyRevision = ProxyRevision(),
            GatewayRevision = GatewayRevision(),
            External = Plan.External,
            Subnet = Plan.Subnet,
            SentinelMaster = Plan.SentinelMaster,
            Auth = Settings.Auth.Enabled,
            Tls = Settings.Tls.IsAnnounced,
            Persistent = Settings.Persistence.Mode != PersistenceMode.None,
            Rotations = rotations,
            Directives = DeploymentSpec.DirectivesOf(Plan.DataNodes.Select(node => RunningNode.Of(node, control: null)).FirstOrDefault()),
            Arguments = Arguments,
            IsArchived = Settings.Backup.Continuous,
            MayHoldSecret = PlatformMayHoldSecret
                || Settings.Directives.Values.Any(value => !ArgumentSettings.IsFlagOrNumber(value.Text))
                || Settings.ExtraDirectives?.Values.Any(value => !ArgumentSettings.IsFlagOrNumber(value.Text)) == true
                || Settings.Modules.Any(module => module.Contains(' ', StringComparison.Ordinal)),
            Fingerprint = Digest.Of($"{Plan.Fingerprint} {PlatformSettings} {string.Join(' ', rotations)}"),
        };
    }
}
