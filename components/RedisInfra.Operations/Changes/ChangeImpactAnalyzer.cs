using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Works out what an update of one deployment means for its nodes, clients and data, under either engine.</summary>
/// <param name="previous">Null for a new deployment.</param>
/// <param name="next">Null for a deployment that is removed.</param>
internal sealed class ChangeImpactAnalyzer(DeploymentSpec? previous, DeploymentSpec? next, ImmutableArray<SettingChange> settings)
{
    private readonly bool _restartsAllAtOnce = previous is not null && next is not null
        && (previous.Platform != next.Platform || ChangeAdvice.FindSettingRequiringFullRestart(previous, next) is not null);

    private readonly bool _switchesPorts = previous is not null && next is not null && new TlsStepRules(previous, next).SwitchesPorts;

    /// <summary>The nodes' current roles. Empty if the nodes cannot be queried, and then the planned roles are assumed.</summary>
    public ImmutableArray<NodeStatus> Status { get; init; } = [];

    /// <summary>Whether the data nodes that this update removes take their data with them.</summary>
    public bool DeletesData { get; init; }

    public PlatformChangeRules Rules { get; init; } = new();

    public AccessChange Access { get; init; } = new();

    /// <param name="operations">In the order of the update. Those on other deployments' nodes are ignored.</param>
    public ChangeImpact Analyze(IEnumerable<NodeOperation> operations)
    {
        var changes = operations.Select(ChangeOf).OfType<NodeChange>().ToList();
        var deferred = changes.FindAll(node => Rules.DefersRestarts && !_restartsAllAtOnce && node.Action == NodeAction.Restarts);
        var nodes = WithRenewals([.. changes.Select(node => deferred.Contains(node) ? node with { Action = NodeAction.Adapts } : node)]);
        var stopsAll = _restartsAllAtOnce || Rules.StopsAllNodes;
        var shards = previous is null || next is null || stopsAll ? [] : Simulate(previous, next, nodes);
        var interrupts = next is null || shards.Any(shard => shard.Interrupts) || (stopsAll && nodes.Any(Stops));
        return new((next ?? previous)!.Name)
        {
            Settings = settings,
            Nodes = nodes,
            RestartGroup = Rules.RestartGroup,
            DeferredRestarts = [.. deferred.Select(node => node.Node)],
            RestartsProxies = (previous?.ProxyRevision, next?.ProxyRevision) is ({ } before, { } after) && before != after,
            Gateway = previous is null || next is null ? GatewayChange.None : GatewayChanges.Between(previous, next),
            Switchovers = shards.Sum(shard => shard.Switchovers),
            Interrupts = interrupts,
            BreaksArchive = BreaksArchive(interrupts),
            Access = Access,
            Data = DataAfter(nodes),
        };
    }

    private static bool Stops(NodeChange node) => node.Action is NodeAction.Restarts or NodeAction.Leaves;

    private static bool AppliesAtStart(SettingChange change) =>
        change.Path == "modules"
        || change.Path.StartsWith($"{ExtraDirectiveRules.Setting}.", StringComparison.Ordinal)
        || (change.Path == "bundledModules" && (change.From == "true" || change.To == "true"));

    // A sentinel has no CONFIG SET.
    private static bool ChangesSentinelTls(SettingChange change) =>
        change.Path is "tls.minimumVersion" or "tls.ciphers" or "tls.cipherSuites" or "tls.clientCertificates";

    /// <summary>A sentinel restarts to load a new certificate or to announce its other port, even if its platform's resource does not change.</summary>
    private ImmutableArray<NodeChange> WithRenewals(List<NodeChange> nodes)
    {
        bool MustRestart(NodeSpec node) => _switchesPorts || Access.Renewed.Contains(node.Name, StringComparer.Ordinal);

        foreach (var sentinel in next?.Nodes.Where(node => node.Kind == NodeKind.Sentinel && MustRestart(node)) ?? [])
        {
            var restart = new NodeChange(sentinel.Name, NodeAction.Restarts, HoldsData: false);
            var index = nodes.FindIndex(node => node.Node == sentinel.Name);
            if (index < 0)
                nodes.Add(restart);
            else if (nodes[index].Action == NodeAction.Adapts)
                nodes[index] = restart;
        }

        return [.. nodes];
    }

    private bool BreaksArchive(bool interrupts)
    {
        if (previous is null || next is not { IsArchived: true } || settings.Any(setting => setting.Path == "backup.continuous"))
            return false;
        var movesSlots = (previous.Shape.Primaries, previous.Shape.Slots) != (next.Shape.Primaries, next.Shape.Slots);
        return interrupts || movesSlots;
    }

    private NodeChange? ChangeOf(NodeOperation operation)
    {
        var before = previous?.Nodes.FirstOrDefault(node => node.Name == operation.Node);
        var after = next?.Nodes.FirstOrDefault(node => node.Name == operation.Node);
        if ((before ?? after) is not { } node)
            return null;
        NodeAction? action = operation.Kind switch
        {
            NodeOperationKind.Create => NodeAction.Starts,
            NodeOperationKind.Delete => NodeAction.Leaves,
            _ when Status.Any(status => status.Name == node.Name && status.Role is null) => NodeAction.Returns,
            NodeOperationKind.Replace => NodeAction.Restarts,
            NodeOperationKind.Update when before is not null && after is not null =>
                RequiresRestart(before, after) ? NodeAction.Restarts : NodeAction.Adapts,
            _ => null,
        };
        return action is null ? null : new(node.Name, action.Value, node.Kind == NodeKind.Data);
    }

    private bool RequiresRestart(NodeSpec before, NodeSpec after)
    {
        var movesPort = before.BothPorts is null && before.Port != after.Port;
        var changesAddress = before.Host != after.Host || before.BothPorts != after.BothPorts || movesPort;
        if (_restartsAllAtOnce || changesAddress || settings.Any(setting => setting.Path == "platform.server"))
            return true;
        if (before.Kind != NodeKind.Data)
            return next!.HasTlsPort && settings.Any(ChangesSentinelTls);
        return settings.Any(AppliesAtStart) || LiveSettings.RequireRestart(previous!.Directives, next!.Directives);
    }

    private DataOutcome DataAfter(ImmutableArray<NodeChange> nodes)
    {
        if (previous is null)
            return DataOutcome.Untouched;
        var leaving = nodes.Where(node => node is { HoldsData: true, Action: NodeAction.Leaves })
            .DistinctBy(node => node.Node, StringComparer.Ordinal)
            .Count();

        // A managed service has no nodes, and guards its own replacement.
        var allLeave = previous.Nodes.IsEmpty ? previous.Platform != next?.Platform : leaving == previous.DataNodes.Count();
        if (allLeave)
            return DeletesData ? DataOutcome.Deleted : DataOutcome.Kept;
        return leaving > 0 ? DataOutcome.OnOthers : DataOutcome.Untouched;
    }

    private List<SwitchoverSimulator> Simulate(DeploymentSpec before, DeploymentSpec after, ImmutableArray<NodeChange> nodes)
    {
        var shards = new List<SwitchoverSimulator>();
        var planned = after.DataNodes.ToLookup(node => node.Shard ?? 0, node => node.Name);

        // A removed shard has no slots left when its nodes stop.
        foreach (var shard in before.DataNodes.GroupBy(node => node.Shard ?? 0, node => node.Name).Where(shard => planned.Contains(shard.Key)))
        {
            var order = planned[shard.Key].Union(shard, StringComparer.Ordinal).ToList();
            var simulator = new SwitchoverSimulator(before.Shape.Failover, order, PrimaryOf([.. shard]));
            foreach (var node in nodes.Where(node => Stops(node) && order.Contains(node.Node)))
                simulator.Stop(node.Node, returns: node.Action == NodeAction.Restarts);
            if (after.Shape.NeedsFailback)
                simulator.Finish();
            shards.Add(simulator);
        }

        return shards;
    }

    private string? PrimaryOf(List<string> shard)
    {
        var known = Status.Where(status => shard.Contains(status.Name)).ToList();
        return known.Count == 0 ? shard[0] : known.FirstOrDefault(status => status.Role == NodeRole.Primary)?.Name;
    }
}
