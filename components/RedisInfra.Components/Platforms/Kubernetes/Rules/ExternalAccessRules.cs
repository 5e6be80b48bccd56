using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Validates the settings for access from outside the cluster (docs/internals/decisions.md).</summary>
internal sealed class ExternalAccessRules(KubernetesPlatform platform, ExpectedShape shape, RedisSettings settings)
{
    private ServiceSettings Service => platform.Service;

    private NetworkingSettings Networking => settings.Networking;

    /// <summary>Whether nodes redirect clients to other nodes, so that clients must be able to reach every node.</summary>
    public static bool NodesRedirectClients(ExpectedShape shape) => shape.Failover is FailoverMode.Sentinel or FailoverMode.Cluster;

    /// <summary>Whether the deployment has the Service <c>NAME-primary</c>.</summary>
    public static bool HasPrimaryService(KubernetesPlatform platform, ExpectedShape shape) =>
        !NodesRedirectClients(shape) || platform.HasProxies(shape);

    /// <summary>Whether each pod has its own load balancer.</summary>
    public static bool ExposesEachPod(KubernetesPlatform platform, ExpectedShape shape) =>
        NodesRedirectClients(shape) && platform.Service is { Type: ServiceAccess.LoadBalancer, PerPod: true, Domain: null };

    public IEnumerable<SettingError> Errors() =>
        [.. Allowed(), .. OfPassword(), .. OfBothPorts(), .. GatewayRules.Errors(Service, settings), .. HasPrimaryService(platform, shape) ? [] : OfEachPod()];

    public IEnumerable<SettingAdvice> Advice() =>
        [.. AdviceOnLoadBalancers(), .. AdviceOnAllowedPods(), .. GatewayRules.Advise(Service, settings)];

    private IEnumerable<SettingError> OfPassword() => Service.Type == ServiceAccess.ClusterIp
        ? []
        : NetworkRules.RequirePassword(settings, "platform.service.type", WireName.Of(Service.Type), "clients outside the cluster");

    // Without an exposed Service, the networks may be meant for pods. It is only a note, because they may also be machines beside the cluster.
    private IEnumerable<SettingAdvice> AdviceOnAllowedPods()
    {
        var allowsOnlyNetworks = platform.NetworkPolicy.Enabled && !Networking.Allow.IsEmpty
            && !DeliveredSecret.AdmittedNamespaces(platform.NetworkPolicy, settings.Auth).Any();
        if (allowsOnlyNetworks && Service.Type == ServiceAccess.ClusterIp)
        {
            yield return new("networking.allow",
                "matches no pod if the cluster uses Cilium. For pods, set `platform.networkPolicy.clientNamespaces`, "
                + $"or give them the label `{KubernetesNames.ClientLabel}` [allow-misses-pods]",
                IsWarning: false);
        }
    }

    private IEnumerable<SettingAdvice> AdviceOnLoadBalancers()
    {
        if (!ExposesEachPod(platform, shape))
            yield break;
        yield return new("platform.service.type",
            $"creates a load balancer for each pod. External clients must resolve the pods' names to them in the DNS zone {platform.Namespace}.svc.{platform.ClusterDomain} "
            + "(maintained by external-dns or by you). `platform.service.domain` needs neither; see docs/how-to/external-clients.md"
            + (platform.HasProxies(shape) ? ". To expose only the primary Service, set `platform.service.perPod: false`" : ""),
            IsWarning: false);
    }

    private IEnumerable<SettingError> Allowed()
    {
        if (Service is { Type: not ServiceAccess.ClusterIp, Domain: null } && platform.NetworkPolicy.Enabled && Networking.Allow.IsEmpty)
        {
            yield return new("networking.allow", Found: null,
                "is required with this `platform.service.type`, because the network policy blocks external clients; list their networks, such as [10.0.0.0/8]")
            { Code = "missing" };
        }
    }

    private IEnumerable<SettingError> OfBothPorts()
    {
        const string Message = "cannot be combined with `platform.service.domain`, because the gateway has one port for each node, and so serves "
            + "either plain text or TLS. Turn TLS on in one step, or set the domain after the move to TLS";
        if (settings.Tls.KeepsBothPorts && Service.Domain is not null)
            yield return new("tls.mode", WireName.Of(settings.Tls.Mode), Message) { Code = "tls-mode-with-gateway" };
    }

    private IEnumerable<SettingError> OfEachPod()
    {
        const string Named = "is not supported with sentinel or cluster, where each node needs its own name; remove this setting, and set `platform.service.domain`";
        if (Service.Host is { } host)
            yield return new("platform.service.host", host, Named);
        if (Service.Domain is not null)
            yield break;
        if (Service.Type == ServiceAccess.NodePort)
            yield return new(
                "platform.service.type",
                WireName.Of(Service.Type),
                "needs a name and a port for each node of sentinel or cluster; set `platform.service.domain`");
        if (Service is { Type: ServiceAccess.ClusterIp, Annotations.Entries.IsEmpty: false })
            yield return new(
                "platform.service.annotations",
                string.Join(", ", Service.Annotations.Entries.Keys),
                "apply only to the pods' load balancers; set `type: loadBalancer`, or use `platform.annotations`");
        if (!Service.PerPod)
            yield return new(
                "platform.service.perPod",
                "false",
                "would expose nothing, because the deployment has no primary Service; remove this setting, or set `platform.primaryService.enabled: true` with `sentinel`")
            { Code = "needs-other-setting" };
        foreach (var annotation in ExternalDns.Hostnames.Where(Service.Annotations.Entries.ContainsKey))
            yield return new($"platform.service.annotations.{annotation}", Service.Annotations[annotation], Named);
    }
}
