using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Networking.V1;
using Pulumi.Kubernetes.Policy.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using Pulumi.Kubernetes.Types.Inputs.Networking.V1;
using Pulumi.Kubernetes.Types.Inputs.Policy.V1;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Registers a deployment's ServiceAccount, PodDisruptionBudgets and NetworkPolicy.</summary>
internal sealed class KubernetesPolicies(
    PlatformRequest request, RedisPlan plan, KubernetesPlatform platform, KubernetesNames names, Metadata metadata)
{
    public IEnumerable<Resource> Register(IEnumerable<NodeGroup> groups)
    {
        if (platform.ServiceAccount is null)
            yield return Account(request, request.Name, metadata.Of(names.Deployment, "account"), platform);

        foreach (var budget in DataBudgets(groups))
        {
            yield return budget;
        }

        if (plan.Sentinels.Any())
        {
            yield return Budget("sentinel");
        }

        if (plan.Shape.HasPrimaryService)
        {
            yield return Budget(PrimaryProxy.Component);
        }

        if (platform.Service is { Domain: not null, Type: ServiceAccess.LoadBalancer })
        {
            yield return Budget(ExternalGateway.Component);
        }

        if (platform.NetworkPolicy.Enabled)
        {
            yield return Policy(groups);
        }
    }

    /// <summary>Registers a ServiceAccount whose token is mounted only in pods that request it.</summary>
    public static ServiceAccount Account(PlatformRequest request, string name, ObjectMetaArgs metadata, KubernetesPlatform platform) => new(name, new ServiceAccountArgs
    {
        Metadata = metadata,
        AutomountServiceAccountToken = false,
        ImagePullSecrets = [.. platform.ImagePullSecrets.Select(s => new LocalObjectReferenceArgs { Name = s })],
    }, request.Child());

    public static NetworkPolicyPortArgs Port(InputUnion<int, string> port, string protocol = "TCP") => new() { Port = port, Protocol = protocol };

    /// <summary>
    /// Registers a budget for each shard. With one for all shards, an evicted pod that cannot leave its volume's Kubernetes node would block the rest of the
    /// drain. The cluster keeps its majority, because a primary switches over before it stops. Shards without replicas cannot, so they share one budget.
    /// </summary>
    private List<PodDisruptionBudget> DataBudgets(IEnumerable<NodeGroup> groups)
    {
        var shards = groups.Where(group => group.Shard is not null).ToList();
        if (shards.Count == 0 || plan.Shape.ReplicasPerPrimary == 0)
        {
            return [Budget("data")];
        }

        // The first shard's budget may have covered all shards so far. It is narrowed first, because a pod with two budgets cannot be evicted.
        // Rendered files are applied in the order of their names, which has the same effect.
        var first = Budget("data", shard: 0);
        return [first, .. shards.Where(group => group.Shard > 0).Select(group => Budget("data", group.Shard, group.Name, [first]))];
    }

    private PodDisruptionBudget Budget(string component, int? shard = null, string? name = null, IEnumerable<Resource>? after = null) =>
        new(name ?? $"{request.Name}-{component}", new PodDisruptionBudgetArgs
        {
            Metadata = metadata.Of(name ?? names.With(component), component),
            Spec = BudgetOf(component, shard),
        }, request.Child(after ?? []));

    private PodDisruptionBudgetSpecArgs BudgetOf(string component, int? shard)
    {
        var spec = new PodDisruptionBudgetSpecArgs { MaxUnavailable = 1, Selector = metadata.SelectorArgs(component, shard) };
        if (plan.DataNodes.Count() == 1 || component is PrimaryProxy.Component or ExternalGateway.Component)
        {
            // Otherwise a single pod with damaged data, or proxies that find no primary, would block every drain of their Kubernetes nodes.
            spec.UnhealthyPodEvictionPolicy = "AlwaysAllow";
        }

        return spec;
    }

    private NetworkPolicy Policy(IEnumerable<NodeGroup> groups) => new(request.Name, new NetworkPolicyArgs
    {
        Metadata = metadata.Of(names.Deployment, "policy"),
        Spec = new NetworkPolicySpecArgs
        {
            PodSelector = metadata.SelectorArgs(),
            PolicyTypes = { "Ingress", "Egress" },
            Ingress = [.. Ingress(groups)],
            Egress =
            {
                new NetworkPolicyEgressRuleArgs { To = { Own() } },
                // DNS is allowed to any destination, because the cluster's resolver can run anywhere.
                new NetworkPolicyEgressRuleArgs { Ports = { Port(53, "UDP"), Port(53) } },
            },
        },
    }, request.Child());

    private IEnumerable<NetworkPolicyIngressRuleArgs> Ingress(IEnumerable<NodeGroup> groups)
    {
        yield return new NetworkPolicyIngressRuleArgs { From = { Own() } };
        yield return new NetworkPolicyIngressRuleArgs
        {
            From =
            [
                new NetworkPolicyPeerArgs
                {
                    PodSelector = new LabelSelectorArgs { MatchLabels = { [KubernetesNames.ClientLabel] = names.Deployment } },
                },
                .. DeliveredSecret.AdmittedNamespaces(platform.NetworkPolicy, request.Settings.Auth).Select(NamespacePeer),
                .. request.Settings.Networking.Allow.Select(
                    network => new NetworkPolicyPeerArgs { IpBlock = new IPBlockArgs { Cidr = network } }),
            ],
            // Clients get no access to the cluster bus. The ports are named, because some pods still have the previous number during a rollout.
            Ports =
            [
                .. plan.Nodes.DistinctBy(n => n.Kind).SelectMany(n => NamedPort.ForClients(n)).Select(port => Port(port.Name)),
                .. ExternalRoute.Of(platform, plan, groups).Select(route => Port(route.Outside.Port)),
            ],
        };
        var gatewayPorts = new GatewayScraping(platform, plan).Ports.Select(port => port.Number);
        int?[] metricsPorts = [plan.Exporter?.Port, request.Settings.Backup.MetricsPort, .. gatewayPorts];
        foreach (var port in metricsPorts.OfType<int>().Distinct())
        {
            yield return new NetworkPolicyIngressRuleArgs
            {
                From = [.. ScrapingNamespaces().Select(NamespacePeer)],
                Ports = { Port(port) },
            };
        }
    }

    private IEnumerable<string> ScrapingNamespaces() =>
        platform.Scrape.IsAzure()
            ? [platform.NetworkPolicy.MonitoringNamespace, ScrapeKinds.AzureNamespace]
            : [platform.NetworkPolicy.MonitoringNamespace];

    private NetworkPolicyPeerArgs Own() => new() { PodSelector = metadata.SelectorArgs() };

    private static NetworkPolicyPeerArgs NamespacePeer(string name) => new()
    {
        NamespaceSelector = new LabelSelectorArgs { MatchLabels = { ["kubernetes.io/metadata.name"] = name } },
    };
}
