using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The HAProxy pods behind a Service that follows the primary (docs/internals/decisions.md).</summary>
/// <remarks>
/// They do not wait for the StatefulSets, because they must know a new node before a rollout can promote it. A proxy
/// is ready once it has found the primary.
/// </remarks>
internal static class PrimaryProxy
{
    public const string Component = KubernetesLayout.Proxy;

    /// <summary>Runs HAProxy, and reloads it when its TLS files change.</summary>
    public static ImmutableArray<string> Command { get; } = ["sh", $"{ProxyPods.ConfigurationPath}/proxy.sh"];

    /// <summary>The label of the proxies in the Deployment and of those on every Kubernetes node.</summary>
    public static ImmutableSortedDictionary<string, string> Labels { get; } =
        ImmutableSortedDictionary<string, string>.Empty.Add(KubernetesLabels.PrimaryProxy, "true");

    /// <summary>Registers the proxies, and returns their Deployment.</summary>
    /// <param name="timeout">How long its pods may take to become ready.</param>
    public static CustomResource Register(
        PlatformRequest request, RedisPlan plan, KubernetesPlatform platform, KubernetesNames names, Metadata metadata, IEnumerable<Resource> after, TimeSpan timeout)
    {
        var pods = PodsOf(request.Settings, plan, platform, names, metadata);
        var isOnEveryNode = platform.HasNodeProxies(plan.Shape);
        var choice = isOnEveryNode ? ImmutableSortedDictionary<string, string>.Empty.Add(ProxyDefaults.EveryNodeAnnotation, "true") : null;
        var deployment = pods.RegisterDeployment(request, [.. after, pods.RegisterConfigMap(request, choice)], timeout);

        // They come last, so that they cannot use up a quota before the servers have started. In a shared cluster some node is always down or full,
        // so nothing waits for them.
        if (isOnEveryNode)
            PodsOf(request.Settings, plan, platform, names, metadata, isOnEveryNode: true).RegisterDaemonSet(request, [deployment], Metadata.NotAwaited);
        return deployment;
    }

    public static ProxyPods PodsOf(
        RedisSettings settings, RedisPlan plan, KubernetesPlatform platform, KubernetesNames names, Metadata metadata, bool isOnEveryNode = false)
    {
        var configuration = new ProxyConfiguration(plan, settings, names);
        var secrets = new Pods(platform, settings, names)
            .Passwords([AclUsers.Replication], KubernetesCertificate.ClientFilesOf(settings.Tls));
        var container = new ProxyContainer
        {
            Image = platform.PrimaryService.Image,
            Command = Command,
            DefaultMemory = MemorySize.Mebibytes(128),
            HealthPort = configuration.HealthPort,
            // The Services and the NetworkPolicy refer to the clients' port by the name that it has in a data pod.
            NamedPorts = [.. configuration.ClientPorts.Select(port => NodePod.Port(port.Name, port.Number))],
            Secrets = secrets.SingleOrDefault(),
            LivePath = ProxyConfiguration.LivePath,
            IsExposed = platform.Service is { Type: not ServiceAccess.ClusterIp, IsOnlyForGateway: false },
        };
        return new(settings, platform, names, metadata)
        {
            Component = isOnEveryNode ? KubernetesLayout.NodeProxy : Component,
            ConfigurationComponent = Component,
            Labels = Labels,
            RunsOnEveryNode = isOnEveryNode,
            FollowsClients = isOnEveryNode,
            Files = configuration.Files,
            Containers =
            [
                isOnEveryNode
                    ? container with { DefaultMemory = MemorySize.Mebibytes(32), DefaultMemoryLimit = container.DefaultMemory, DefaultCpu = "10m" }
                    : container,
            ],
        };
    }
}
