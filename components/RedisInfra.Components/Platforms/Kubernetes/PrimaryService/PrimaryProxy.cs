using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Topology;
using KubernetesDeployment = Pulumi.Kubernetes.Apps.V1.Deployment;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The HAProxy pods behind a Service that follows the primary (docs/internals/decisions.md).</summary>
internal sealed class PrimaryProxy(RedisSettings settings, RedisPlan plan, KubernetesPlatform platform, KubernetesNames names, Metadata metadata)
{
    public const string Component = "proxy";

    private const string HealthPort = "health";

    private readonly Pods _pods = new(platform, settings, names);
    private readonly ProxyConfiguration _configuration = new(plan, settings, names);

    /// <summary>Registers the proxies. They do not wait for the StatefulSets, because they must know a new node before a rollout can promote it.</summary>
    /// <param name="timeout">How long the nodes may take to become ready. A proxy is ready once it has found the primary.</param>
    public Resource Register(ChildRequest request, IEnumerable<Resource> after, TimeSpan timeout)
    {
        var name = names.With(Component);
        var files = _configuration.Files;
        var configMap = new ConfigMap(
            name,
            new ConfigMapArgs { Metadata = metadata.Of(name, Component), Data = Metadata.Map(files) },
            request.Child());
        var options = request.Child([.. after, configMap]);
        options.CustomTimeouts = new CustomTimeouts { Create = timeout, Update = timeout };
        return new KubernetesDeployment(name, new DeploymentArgs
        {
            Metadata = metadata.Of(name, Component),
            Spec = new DeploymentSpecArgs
            {
                Replicas = platform.PrimaryService.Replicas,
                // Time for kube-proxy to add a new pod before the next one stops.
                MinReadySeconds = 2,
                ProgressDeadlineSeconds = (int)timeout.TotalSeconds,
                RevisionHistoryLimit = 5,
                // Stop an old pod before starting a new one, because with `spread: required` an additional pod may fit on no Kubernetes node.
                Strategy = new DeploymentStrategyArgs { RollingUpdate = new RollingUpdateDeploymentArgs { MaxSurge = 0, MaxUnavailable = 1 } },
                Selector = metadata.SelectorArgs(Component),
                Template = Template(),
            },
        }, options);
    }

    public PodTemplateSpecArgs Template()
    {
        var configMap = names.With(Component);
        var restartHash = Digest.Of(string.Concat(_configuration.Files.Values));
        var spec = _pods.Spec("Always");
        var placement = new Placement(platform, metadata, Component, shard: null);
        spec.Affinity = placement.AntiAffinity();
        spec.TopologySpreadConstraints = [placement.OverZones(), placement.OverHosts()];
        spec.Containers = [Container()];
        var tlsFiles = KubernetesCertificate.ClientFilesOf(settings.Tls);
        spec.Volumes = [Pods.ConfigMap("configuration", configMap), Pods.Memory("run"), .. _pods.Passwords([AclUsers.Replication], tlsFiles)];
        var annotations = ImmutableSortedDictionary<string, string>.Empty.Add("redisinfra.io/restart", restartHash);
        return new PodTemplateSpecArgs { Metadata = metadata.OfPod(Component, shard: null, annotations), Spec = spec };
    }

    private ContainerArgs Container()
    {
        var container = _pods.Container(Component, platform.PrimaryService.Image, platform.Resources.Proxy, "128Mi", "100m");
        container.Command = ["sh", $"{ProxyConfiguration.Path}/proxy.sh"];
        container.Env =
        [
            Pods.Variable("PROXY_DIR", ProxyConfiguration.Path),
            Pods.Variable("RUN_DIR", ProxyConfiguration.RunPath),
            Pods.Variable("SECRETS_DIR", Pods.PasswordsPath),
        ];
        // The Services and the NetworkPolicy refer to the clients' port by the name that it has in a data pod.
        container.Ports =
        [
            NodePod.Port(NodePod.PortName(NodeKind.Data), _configuration.ClientPort),
            NodePod.Port(HealthPort, _configuration.HealthPort),
        ];
        container.VolumeMounts =
        [
            Pods.Mount("configuration", ProxyConfiguration.Path),
            Pods.Mount("run", ProxyConfiguration.RunPath, readOnly: false),
            .. _pods.PasswordsMount(),
        ];
        container.ReadinessProbe = new ProbeArgs
        {
            HttpGet = new HTTPGetActionArgs { Path = ProxyConfiguration.ReadyPath, Port = HealthPort },
            PeriodSeconds = 2,
            FailureThreshold = 3,
            TimeoutSeconds = 5,
        };
        container.LivenessProbe = new ProbeArgs
        {
            TcpSocket = new TCPSocketActionArgs { Port = HealthPort },
            PeriodSeconds = 20,
            FailureThreshold = 6,
            TimeoutSeconds = 10,
        };
        // Delay the shutdown, so that the pod accepts connections until kube-proxy has removed it from the Service.
        container.Lifecycle = new LifecycleArgs { PreStop = new LifecycleHandlerArgs { Exec = new ExecActionArgs { Command = ["sleep", "5"] } } };
        return container;
    }
}
