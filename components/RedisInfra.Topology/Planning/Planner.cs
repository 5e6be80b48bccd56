using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>Turns any topology's layout into a plan, by adding addresses, configuration and script variables.</summary>
internal sealed class Planner(RedisTopology topology, string deployment, RedisSettings settings, Addressing addressing)
{
    private readonly ExpectedShape _shape = topology.Shape(settings) with
    {
        Stop = NodeScripts.StopTimeOf(settings.Memory.Limit),
        HasPrimaryService = addressing.PrimaryService is not null,
    };

    private readonly Layout _layout = topology.Layout();

    private TlsPorts Ports => field ??= new(
        settings.Tls, addressing.DataNode(NameOf(_layout.DataNodes[0].Suffix), _layout.DataNodes[0].Place).Port);

    private NodeAddress? PrimaryService => addressing.PrimaryService is { } service ? Ports.Announced(service) : null;

    private bool HasOwnTlsPort => settings.Tls is { Enabled: true, Port: not null };

    public RedisPlan Plan()
    {
        var data = _layout.DataNodes
            .Select(n => (Node: n, Address: Ports.Announced(addressing.DataNode(NameOf(n.Suffix), n.Place)))).ToImmutableArray();
        var sentinels = Enumerable.Range(0, _layout.Sentinels)
            .Select(i => Ports.Announced(addressing.Sentinel(NameOf($"sentinel-{i}"), i))).ToImmutableArray();
        var conf = new RedisConf(settings, _shape, addressing);
        var variables = new ScriptVariables(deployment, settings, _shape, topology.MasterName)
        {
            DataNodes = [.. data.Select(d => d.Address)],
            Shards = [.. data.Select(d => d.Node.Shard)],
            Sentinels = sentinels,
            PrimaryService = PrimaryService,
            BothPorts = [.. data.Select(d => d.Address).Concat(sentinels).Select(Ports.BothOf).OfType<BothPorts>().Distinct()],
        };
        ImmutableArray<NodePlan> nodes =
        [
            .. data.Select(d => DataNode(d.Node, d.Address, conf, variables)),
            .. sentinels.Select((address, i) => Sentinel(i, address, variables)),
        ];

        return new RedisPlan
        {
            Deployment = deployment,
            Topology = topology.Kind,
            Shape = _shape,
            Nodes = nodes,
            Memory = conf.Budget,
            Endpoints = Endpoints(nodes)
                .GroupBy(e => e.Purpose, e => e.Address, StringComparer.Ordinal)
                .ToImmutableSortedDictionary(g => g.Key, g => g.ToImmutableArray(), StringComparer.Ordinal),
            SeedService = _shape.Slots > 0 ? addressing.SeedService : null,
            SentinelMaster = _layout.Sentinels > 0 ? topology.MasterName : null,
            Exporter = settings.Monitoring.Enabled ? addressing.Exporter(deployment) : null,
            UiPort = settings.Monitoring.Ui.Enabled ? settings.Monitoring.Ui.Port : null,
            Facts = variables.OfDeployment(),
        };
    }

    // The platform's primary service, if there is one, replaces the topology's primary endpoint.
    private IEnumerable<(string Purpose, NodeAddress Address)> Endpoints(ImmutableArray<NodePlan> nodes)
    {
        var endpoints = topology.Endpoints(nodes);
        if (PrimaryService is not { } service)
            return endpoints;
        return endpoints.Where(e => e.Purpose != EndpointPurpose.Primary).Append((EndpointPurpose.Primary, service));
    }

    private NodePlan DataNode(LayoutNode node, NodeAddress address, RedisConf conf, ScriptVariables variables)
    {
        var clustered = _shape.Failover == FailoverMode.Cluster;
        return new NodePlan
        {
            Name = NameOf(node.Suffix),
            Kind = NodeKind.Data,
            Role = node.Role,
            Shard = node.Shard,
            Place = node.Place,
            Address = address,
            BothPorts = Ports.BothOf(address),
            HasOwnTlsPort = HasOwnTlsPort,
            FurtherPorts = clustered ? [Ports.BusOf(address)] : [],
            Directives = conf.Directives(address, Ports),
            Facts = variables.OfNode(NameOf(node.Suffix), NodeKind.Data, address),
        };
    }

    private NodePlan Sentinel(int place, NodeAddress address, ScriptVariables variables) => new()
    {
        Name = NameOf($"sentinel-{place}"),
        Place = place,
        Kind = NodeKind.Sentinel,
        Role = NodeRole.Sentinel,
        Address = address,
        BothPorts = Ports.BothOf(address),
        HasOwnTlsPort = HasOwnTlsPort,
        Directives = SentinelConf.Directives(settings, topology.MasterName, address, Ports.BothOf(address), addressing),
        Facts = variables.OfNode(NameOf($"sentinel-{place}"), NodeKind.Sentinel, address),
    };

    private string NameOf(string suffix) => $"{deployment}-{suffix}";
}
