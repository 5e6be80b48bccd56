using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The pods through which external clients reach each node (docs/internals/decisions.md).</summary>
/// <remarks>
/// The ports are offsets from <c>firstPort</c>: 0 for the primary Service, 1 + N for a sentinel, and 10 + 6 × SHARD + N for a data node. A container
/// accepts four connections for each MiB of its limit beyond 128Mi, and a cluster's gateway needs 352 KiB for each. If more than a fifth of a full
/// script's clients stop reading, it closes those that have been stalled longest. A deleted pod serves for another 20 s, so that a load balancer's health
/// probe notices first. HAProxy loads renewed TLS files in a new process, whose limit and metrics leave out the connections of the old one. A removed
/// shard keeps its ports until it is deleted, so the gateway restarts one update later than the preview says.
/// </remarks>
internal sealed class ExternalGateway
{
    public const string Component = KubernetesLayout.Gateway;

    /// <summary>The second container of a Sentinel deployment's gateway. The first one carries the data.</summary>
    public const string SentinelContainer = "sentinel-proxy";

    /// <summary>The volume with the TLS files of that container.</summary>
    public const string SentinelVolume = "sentinel-proxy-tls";

    private const string SentinelHealthPortName = "health-sentinel";

    // Beyond the ports of any Sentinel deployment. The second port below the first may be a privileged one.
    private const int SentinelHealthOffset = 99;

    private const int DefaultRequestMebibytes = 256;

    private static readonly TimeSpan s_rolloutTimeout = TimeSpan.FromMinutes(10);

    private readonly ProxyPods _pods;
    private readonly KubernetesPlatform _platform;
    private readonly SecretSources _secrets;

    public ExternalGateway(
        RedisSettings settings,
        RedisPlan plan,
        KubernetesPlatform platform,
        KubernetesNames names,
        Metadata metadata,
        ImmutableArray<ExternalRoute> routes)
    {
        (_platform, _secrets) = (platform, new(settings, names));
        var healthPorts = HealthPortsOf(platform, plan);
        var byKind = routes.ToLookup(route => route.Kind);
        GatewayConfiguration ProgramFor(NodeKind kind, int healthPort) =>
            kind == NodeKind.Sentinel || plan.Shape.Failover == FailoverMode.Cluster
                ? new TranslatingGateway(settings, platform, names, routes) { Routes = [.. byKind[kind]], HealthPort = healthPort }
                : new PassingGateway(settings, platform, names) { Routes = [.. byKind[kind]], HealthPort = healthPort };

        var programs = healthPorts.Zip([NodeKind.Data, NodeKind.Sentinel], (port, kind) => ProgramFor(kind, port.Number)).ToList();
        var request = MemorySize.Mebibytes(DefaultRequestMebibytes / programs.Count);
        _pods = new(settings, platform, names, metadata)
        {
            Component = Component,
            Annotations = new GatewayScraping(platform, plan).PodAnnotations,
            Files = programs.SelectMany(program => program.Files).ToImmutableSortedDictionary(StringComparer.Ordinal),
            Containers = [.. programs.Select(program => ContainerOf(program, request))],
            // A node port keeps the client's address only on the way to a pod of the same Kubernetes node.
            RunsOnEveryNode = platform.Service.Type == ServiceAccess.NodePort,
            Surges = true,
        };
    }

    /// <summary>Lists the HTTP port of each container, which serves its probes and its metrics.</summary>
    public static ImmutableArray<NamedPort> HealthPortsOf(KubernetesPlatform platform, RedisPlan plan)
    {
        var first = ExternalRoute.FirstPortOf(platform);
        var ofData = new NamedPort(ProxyContainer.DefaultHealthPortName, first - 1);
        return plan.Sentinels.Any() ? [ofData, new(SentinelHealthPortName, first + SentinelHealthOffset)] : [ofData];
    }

    public PodTemplateSpecArgs Template() => _pods.Template();

    public Resource Register(ChildRequest request, IEnumerable<Resource> after)
    {
        Resource[] before = [.. after, _pods.RegisterConfigMap(request)];
        return _pods.RunsOnEveryNode ? _pods.RegisterDaemonSet(request, before) : _pods.RegisterDeployment(request, before, s_rolloutTimeout);
    }

    private ProxyContainer ContainerOf(GatewayConfiguration program, MemorySize request)
    {
        var (name, port, volume) = program.Routes[0].Kind == NodeKind.Sentinel
            ? (SentinelContainer, SentinelHealthPortName, SentinelVolume)
            : (ProxyPods.ContainerName, ProxyContainer.DefaultHealthPortName, ProxyContainer.DefaultSecretsName);
        return new()
        {
            Name = name,
            Image = program.Image,
            Command = program.Command,
            DefaultMemory = request,
            DefaultMemoryLimit = program.DefaultMemoryLimit,
            HealthPort = program.HealthPort,
            HealthPortName = port,
            Secrets = program.EndsTls ? Pods.Projected(volume, TlsSourcesOf(program)) : null,
            SecretsName = volume,
            LivePath = ProxyPods.ReadyPath,
            IsExposed = true,
        };
    }

    private IEnumerable<VolumeProjectionArgs> TlsSourcesOf(GatewayConfiguration program)
    {
        var ofNodes = _secrets.Certificate(program.NodeTlsFiles);
        if (_platform.Service.CertificateSecret is not { } secret)
            return ofNodes;
        var own = SecretSources.Projection(
            secret, [("tls.crt", GatewayConfiguration.OwnCertificate), ("tls.key", GatewayConfiguration.OwnKey)]);
        return [.. ofNodes, new() { Secret = own }];
    }
}
