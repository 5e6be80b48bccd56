using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The pods through which external clients reach each node (docs/internals/decisions.md).</summary>
internal sealed class ExternalGateway
{
    public const string Component = KubernetesLayout.Gateway;

    private static readonly TimeSpan s_rolloutTimeout = TimeSpan.FromMinutes(10);

    // A small young generation makes the garbage collector free the sockets' buffers early.
    private static readonly ImmutableArray<string> s_command =
    [
        "node",
        "--max-semi-space-size=2",
        $"{ProxyPods.ConfigurationPath}/gateway.cjs",
        $"{ProxyPods.ConfigurationPath}/{GatewayConfiguration.FileName}",
    ];

    private readonly ProxyPods _pods;
    private readonly KubernetesNames _names;
    private readonly Metadata _metadata;

    public ExternalGateway(
        RedisSettings settings,
        RedisPlan plan,
        KubernetesPlatform platform,
        KubernetesNames names,
        Metadata metadata,
        ImmutableArray<ExternalRoute> routes)
    {
        var configuration = new GatewayConfiguration(plan, settings, platform, names, routes);
        (_names, _metadata) = (names, metadata);
        _pods = new(settings, platform, names, metadata)
        {
            Component = Component,
            Image = platform.Service.GatewayImage ?? platform.Service.DefaultGatewayImage,
            Command = s_command,
            DefaultMemory = GatewayConfiguration.DefaultMemory,
            Files = configuration.Files,
            HealthPort = configuration.HealthPort,
            TlsFiles = KubernetesCertificate.Keys,
            // A node port keeps the client's address only on the way to a pod of the same Kubernetes node.
            RunsOnEveryNode = platform.Service.Type == ServiceAccess.NodePort,
        };
    }

    public PodTemplateSpecArgs Template() => _pods.Template();

    public Resource Register(ChildRequest request, IEnumerable<Resource> after)
    {
        if (!_pods.RunsOnEveryNode)
            return _pods.RegisterDeployment(request, after, s_rolloutTimeout);

        var name = _names.With(Component);
        var spec = new DaemonSetSpecArgs
        {
            MinReadySeconds = ProxyPods.MinReadySeconds,
            // Each Kubernetes node keeps its old pod until the new one serves, because no other pod can stand in.
            UpdateStrategy = new DaemonSetUpdateStrategyArgs
            {
                RollingUpdate = new RollingUpdateDaemonSetArgs { MaxSurge = "100%", MaxUnavailable = 0 },
            },
            Selector = _metadata.SelectorArgs(Component),
            Template = Template(),
        };
        var options = request.Child([.. after, _pods.RegisterConfigMap(request)]);
        return new DaemonSet(name, new() { Metadata = _metadata.Of(name, Component), Spec = spec }, options);
    }
}
