using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Registers the headless Services that give pods their DNS names, and the Services that clients connect to.</summary>
internal sealed class KubernetesServices(
    PlatformRequest request, RedisPlan plan, KubernetesPlatform platform, KubernetesNames names, Metadata metadata)
{
    /// <summary>The component that the Service of the exporters is labelled with.</summary>
    public const string Exporter = "exporter";

    /// <summary>The purpose of the data pods' headless Service, which every deployment has.</summary>
    public const string Nodes = "nodes";

    private const string PodLabel = "statefulset.kubernetes.io/pod-name";

    private readonly ImmutableArray<NamedPort> _dataPorts = NamedPort.ForClients(plan.DataNodes.First());

    /// <summary>The Services that are registered so far, by their purpose.</summary>
    public ImmutableDictionary<string, Service> ByPurpose { get; private set; } = [];

    public IEnumerable<Resource> Register(IEnumerable<NodeGroup> groups)
    {
        // The headless Services also publish pods that are not ready, because a pod may need its peers to reach it before it can become ready.
        var bus = plan.DataNodes.First().FurtherPorts.Select(p => new NamedPort("bus", p));
        yield return Headless(Nodes, names.Nodes, "data", [.. _dataPorts, .. bus]);
        if (plan.Sentinels.Any())
        {
            var sentinelPorts = NamedPort.ForClients(plan.Sentinels.First());
            yield return Headless("sentinels", names.Sentinels, "sentinel", sentinelPorts);
            yield return Client("sentinel", names.With("sentinel"), metadata.Selector("sentinel"), sentinelPorts);
            if (platform.SentinelAlias is { } alias)
                yield return SentinelAlias(alias, sentinelPorts);
        }

        foreach (var service in DataServices().Concat(OfEachPod(groups)).Concat(ForProxies(groups)).Concat(OfGateway(groups)))
        {
            yield return service;
        }

        if (plan.Exporter is { } exporter)
        {
            yield return Client(
                Exporter, names.Exporter, metadata.Selector().Add(KubernetesNames.ExporterLabel, "true"), [new("metrics", exporter.Port)]);
        }

        if (new GatewayScraping(platform, plan) is { NeedsService: true } scraping)
        {
            const string Purpose = GatewayScraping.Purpose;
            yield return Headless(Purpose, names.With(Purpose), ExternalGateway.Component, scraping.Ports, label: Purpose);
        }
    }

    /// <summary>Registers the Service <c>NAME-primary</c> and its alias, if the deployment has them.</summary>
    /// <param name="proxies">The proxies that follow the primary. Without them, the Services select the planned primary, which is promoted again after a restart.</param>
    public IEnumerable<Service> RegisterPrimary(Resource? proxies)
    {
        if (!plan.Endpoints.ContainsKey(EndpointPurpose.Primary))
        {
            yield break;
        }

        var selector = proxies is null ? metadata.Selector("data").SetItem(PodLabel, plan.DataNodes.First().Name) : SelectorOfProxies();
        var selectsOnePod = plan.DataNodes.Count() == 1;
        // Force the patch if there are no proxies. After a manual failover, kubectl owns the selector, and Pulumi would otherwise refuse to change it.
        var force = proxies is null ? [] : new[] { KeyValuePair.Create("pulumi.com/patchForce", "true") };
        var exposure = platform.Service.IsOnlyForGateway ? new() : platform.Service;
        var service = exposure with { Annotations = exposure.Annotations.Entries.SetItems(force) };
        // The Service waits for the proxies, so that an existing Service keeps routing to its current pod until they are ready.
        yield return Client("primary", names.With("primary"), selector, _dataPorts, service, selectsOnePod, after: proxies);
        if (platform.Alias is { } alias)
        {
            yield return Client(
                "alias",
                alias,
                selector,
                _dataPorts,
                new() { Annotations = force.ToImmutableSortedDictionary() },
                selectsOnePod,
                after: proxies);
        }
    }

    private ImmutableSortedDictionary<string, string> SelectorOfProxies() =>
        platform.HasNodeProxies(plan.Shape) ? metadata.Selector().SetItems(PrimaryProxy.Labels) : metadata.Selector(PrimaryProxy.Component);

    // Proxies reach each pod through its own Service, because cluster DNS may return a restarted pod's old address for 30 s. A Service's address never changes,
    // and kube-proxy routes to the new pod at once.
    private IEnumerable<Service> ForProxies(IEnumerable<NodeGroup> groups)
    {
        if (!plan.Shape.HasPrimaryService && plan.External is null)
        {
            yield break;
        }

        foreach (var group in groups)
        {
            foreach (var pod in group.Pods)
            {
                var name = KubernetesNames.DirectService(pod);
                var selector = metadata.Selector(group.Component).Add(PodLabel, pod);
                yield return Client(SuffixOf(name), name, selector, group.ClientPorts, selectsOnePod: true);
            }
        }
    }

    private IEnumerable<Service> OfGateway(IEnumerable<NodeGroup> groups)
    {
        const string Purpose = ExternalGateway.Component;
        var routes = ExternalRoute.Of(platform, plan, groups);
        if (routes.IsEmpty)
        {
            yield break;
        }

        var spec = Spec(metadata.Selector(Purpose), []);
        spec.Ports = [.. routes.Select(GatewayPort)];
        Expose(spec, platform.Service.Type);
        var annotations = ExternalDns.OfGateway(platform.Service, routes.Select(route => route.Outside.Host));
        var name = KubernetesLayout.GatewayService(names.Deployment);
        var args = new ServiceArgs { Metadata = metadata.OfService(name, Purpose, annotations), Spec = spec };
        yield return Add(Purpose, new($"{request.Name}-{Purpose}-service", args, request.Child()));
    }

    private ServicePortArgs GatewayPort(ExternalRoute route)
    {
        var number = route.Outside.Port;
        var port = new ServicePortArgs { Name = $"tcp-{SuffixOf(route.Name)}", Port = number, TargetPort = number, Protocol = "TCP" };
        if (platform.Service.Type == ServiceAccess.NodePort)
            port.NodePort = number;
        return port;
    }

    private IEnumerable<Service> DataServices()
    {
        if (plan.Endpoints.ContainsKey(EndpointPurpose.Seed))
        {
            var members = metadata.Selector("data").Add(KubernetesNames.MemberLabel, "true");
            yield return Client("seed", names.With("seed"), members, _dataPorts);
            if (platform.Alias is { } alias)
                yield return Client("alias", alias, members, _dataPorts);
        }

        if (plan.Shape.Failover is FailoverMode.Manual or FailoverMode.Sentinel)
        {
            yield return Client("replicas", names.With("replicas"), metadata.Selector("data"), _dataPorts);
        }
    }

    // Draining pods are included, because clients are redirected to them while they still own slots.
    private IEnumerable<Service> OfEachPod(IEnumerable<NodeGroup> groups)
    {
        if (!ExternalAccessRules.ExposesEachPod(platform, plan.Shape))
        {
            yield break;
        }

        foreach (var group in groups)
        {
            foreach (var pod in group.Pods)
            {
                var host = names.HostOf(pod, names.HeadlessOf(group.Kind));
                var service = platform.Service with { Annotations = ExternalDns.WithHosts(platform.Service.Annotations.Entries, [host]) };
                var selector = metadata.Selector(group.Component).Add(PodLabel, pod);
                yield return Client(SuffixOf(pod), pod, selector, group.ClientPorts, service, selectsOnePod: true);
            }
        }
    }

    /// <summary>Returns a name without the deployment's name and the hyphen after it.</summary>
    private string SuffixOf(string name) => name[(names.Deployment.Length + 1)..];

    /// <param name="label">The Service's own component, if it is not that of its pods.</param>
    private Service Headless(string suffix, string name, string component, ImmutableArray<NamedPort> ports, string? label = null)
    {
        var spec = Spec(metadata.Selector(component), ports);
        spec.ClusterIP = "None";
        spec.PublishNotReadyAddresses = true;
        return Add(suffix, new($"{request.Name}-{suffix}", new ServiceArgs { Metadata = metadata.OfService(name, label ?? component), Spec = spec }, request.Child()));
    }

    // It selects all of the deployment's pods. Kubernetes routes each port only to the pods that have a port of that name.
    private Service SentinelAlias(string name, ImmutableArray<NamedPort> sentinelPorts)
    {
        const string Purpose = "sentinel-alias";
        var pods = metadata.Selector().Add(KubernetesLabels.ManagedBy, KubernetesLabels.ManagedByValue);
        // A Service cannot have the same port twice.
        ImmutableArray<NamedPort> ports = [.. sentinelPorts.Concat(_dataPorts).DistinctBy(port => port.Number)];
        var args = new ServiceArgs { Metadata = metadata.OfService(name, Purpose), Spec = Spec(pods, ports) };
        return Add(Purpose, new($"{request.Name}-{Purpose}-service", args, request.Child()));
    }

    private Service Add(string purpose, Service service)
    {
        ByPurpose = ByPurpose.Add(purpose, service);
        return service;
    }

    private Service Client(
        string suffix,
        string name,
        ImmutableSortedDictionary<string, string> selector,
        ImmutableArray<NamedPort> ports,
        ServiceSettings? settings = null,
        bool selectsOnePod = false,
        Resource? after = null)
    {
        var spec = Spec(selector, ports);
        if (selector.ContainsKey(KubernetesLabels.PrimaryProxy))
            spec.TrafficDistribution = "PreferSameNode";
        if (selectsOnePod)
        {
            // A Service with one pod has no alternative to route to. Without this, a failing exporter would cut clients off from a healthy server.
            spec.PublishNotReadyAddresses = true;
        }

        if (settings is { Type: not ServiceAccess.ClusterIp })
        {
            Expose(spec, settings.Type);
        }

        return Add(suffix, new($"{request.Name}-{suffix}-service", new ServiceArgs
        {
            Metadata = metadata.OfService(name, suffix, settings?.Annotations.Entries),
            Spec = spec,
        }, request.Child(after is null ? [] : [after])));
    }

    private void Expose(ServiceSpecArgs spec, ServiceAccess type)
    {
        spec.Type = type.ToString();
        // This preserves the client's address. Otherwise traffic comes from the Kubernetes nodes' addresses, and the NetworkPolicy cannot filter it.
        spec.ExternalTrafficPolicy = "Local";
        if (type == ServiceAccess.LoadBalancer)
        {
            // The load balancer filters too, because not every cluster enforces NetworkPolicies.
            spec.LoadBalancerSourceRanges = [.. request.Settings.Networking.Allow];
        }
    }

    private ServiceSpecArgs Spec(ImmutableSortedDictionary<string, string> selector, ImmutableArray<NamedPort> ports)
    {
        var spec = new ServiceSpecArgs
        {
            Selector = Metadata.Map(selector),
            Ports = [.. ports.Select(p => new ServicePortArgs { Name = p.Name, Port = p.Number, TargetPort = p.Name, Protocol = "TCP" })],
        };
        if (!platform.IpFamilies.IsEmpty)
        {
            spec.IpFamilies = [.. platform.IpFamilies.Select(family => (Input<string>)WireName.Of(family))];
            spec.IpFamilyPolicy = platform.IpFamilies.Count == 1 ? "SingleStack" : "RequireDualStack";
        }

        return spec;
    }
}
