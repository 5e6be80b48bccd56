using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>What clients outside the cluster can be promised (docs/adr/0007-one-name-inside-and-outside.md).</summary>
internal sealed class OutsideRules(KubernetesPlatform platform, ExpectedShape shape, NetworkingSettings networking)
{
    private ServiceSettings Service => platform.Service;

    /// <summary>Whether nodes tell clients where to go, so that these have to reach each of them.</summary>
    public static bool NodesDirectClients(ExpectedShape shape) => shape.Failover is FailoverMode.Sentinel or FailoverMode.Cluster;

    public IEnumerable<SettingError> Errors() => [.. Allowed(), .. NodesDirectClients(shape) ? OfEachPod() : []];

    public IEnumerable<SettingAdvice> Advice()
    {
        if (Service.Type != ServiceAccess.LoadBalancer || !NodesDirectClients(shape))
            yield break;
        yield return new("platform.service.type",
            $"gives each pod a load balancer; clients outside have to find them by the pods' names, in a DNS zone {platform.Namespace}.svc.{platform.ClusterDomain} "
            + "that external-dns fills, or you: see docs/kubernetes.md", IsWarning: false);
    }

    private IEnumerable<SettingError> Allowed()
    {
        if (Service.Type != ServiceAccess.ClusterIp && platform.NetworkPolicy.Enabled && networking.Allow.IsEmpty)
        {
            yield return new("networking.allow", Found: null,
                "is missing, and `platform.service.type` lets nobody in by itself: write the networks of clients outside the cluster, such as [10.0.0.0/8]")
            { Code = "missing" };
        }
    }

    private IEnumerable<SettingError> OfEachPod()
    {
        const string Named = "can't be had where nodes tell clients each other's names: leave it out; they end in `platform.clusterDomain`";
        if (Service.Type == ServiceAccess.NodePort)
            yield return new("platform.service.type", WireName.Of(Service.Type), "can't be had where nodes tell clients each other's ports: write loadBalancer, which keeps them");
        if (Service is { Type: ServiceAccess.ClusterIp, Annotations.IsEmpty: false })
            yield return new("platform.service.annotations", string.Join(", ", Service.Annotations.Keys), "are for the pods' load balancers: write `type: loadBalancer`, or `platform.annotations`");
        if (Service.Host is { } host)
            yield return new("platform.service.host", host, Named);
        if (Service.Annotations.TryGetValue(KubernetesNames.HostAnnotation, out var name))
            yield return new($"platform.service.annotations.{KubernetesNames.HostAnnotation}", name, Named);
    }
}
