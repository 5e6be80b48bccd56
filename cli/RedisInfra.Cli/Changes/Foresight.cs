using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Project;
using RedisInfra.Components;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Changes;

/// <summary>Says of a plan what it means for settings, nodes and clients.</summary>
/// <param name="statuses">How the deployments are now.</param>
internal sealed class Foresight(Plan plan, StackState state, StackFile file, IReadOnlyCollection<DeploymentStatus> statuses)
{
    /// <summary>Of each deployment that isn't left as it is; none in a stack that is new.</summary>
    public ImmutableArray<DeploymentChange> Of(StackConfig config, IReadOnlyCollection<RunningDeployment> running)
    {
        if (running.Count == 0)
            return [];
        var planned = from next in config.Deployments
                      let now = running.FirstOrDefault(r => r.Name == next.Name)
                      select now is null ? New(next) : Between(now, next);
        var gone = running.Where(now => config.Deployments.All(next => next.Name != now.Name)).Select(Gone);
        return [.. planned.Concat(gone).Where(change => !change.Settings.IsEmpty || !change.Nodes.IsEmpty)];
    }

    private DeploymentChange New(DeploymentConfig next) => new(next.Name) { Nodes = NodesOf([], next.Plan().Nodes, _ => false) };

    private DeploymentChange Gone(RunningDeployment now)
    {
        var nodes = NodesOf(now.Nodes, [], _ => false);
        return new(now.Name) { Nodes = nodes, Data = DataOf(now, nodes), Interrupts = true };
    }

    private DeploymentChange Between(RunningDeployment now, DeploymentConfig next)
    {
        var parted = next.PartedBy(now) is not null || now.Platform != next.Platform.Kind;
        var planned = next.Plan();
        ImmutableArray<SettingChange> settings = [.. SettingsOf(next)];
        var nodes = NodesOf(now.Nodes, planned.Nodes, kind => parted || settings.Any(s => s.Path == LocalPlatform.ServerSetting || (kind == NodeKind.Data && ChangesModules(s))));
        var walks = parted ? [] : Walk(now, planned, nodes);
        return new(next.Name)
        {
            Settings = settings,
            Nodes = nodes,
            Handovers = walks.Sum(w => w.Handovers),
            Interrupts = walks.Any(w => w.Interrupts) || (parted && nodes.Any(n => n.Fate is NodeFate.Restarts or NodeFate.Leaves)),
            Data = DataOf(now, nodes),
        };
    }

    private static bool ChangesModules(SettingChange change) => change is { Path: "modules" } or ({ Path: "bundledModules" } and ({ From: "true" } or { To: "true" }));

    /// <summary>A stack that was deployed before settings were kept has none to compare with.</summary>
    private IEnumerable<SettingChange> SettingsOf(DeploymentConfig next)
    {
        if (state.Outputs.Plain["settings"]?[next.Name] is not JsonObject before)
            return [];
        var shown = state.Outputs.Masked["settings"]![next.Name]!;
        return from path in before.Select(s => s.Key).Union(next.Written.Keys, StringComparer.Ordinal).Order(StringComparer.Ordinal)
               let written = next.Written.GetValueOrDefault(path)
               where (string?)before[path] != written?.Value
               select new SettingChange(path, (string?)shown[path], written?.IsHidden(file.SecretPaths) == true ? OutputTree.Mask : written?.Value);
    }

    private ImmutableArray<NodeChange> NodesOf(ImmutableArray<RunningNode> now, ImmutableArray<NodePlan> next, Func<NodeKind, bool> restarts) =>
    [
        .. from operation in plan.Changes
           let name = operation.Resource.Name
           let change = ChangeOf(operation, now.FirstOrDefault(n => n.Name == name), next.FirstOrDefault(n => n.Name == name), restarts)
           where change is not null
           select change,
    ];

    private NodeChange? ChangeOf(Operation operation, RunningNode? now, NodePlan? next, Func<NodeKind, bool> restarts)
    {
        // Certificates are named after their nodes, too.
        if ((now is null && next is null) || operation.Resource.ShortType is not ("Command" or "Container"))
            return null;
        NodeFate? fate = operation.Kind switch
        {
            OperationKind.Create => NodeFate.Starts,
            OperationKind.Delete => NodeFate.Leaves,
            _ when IsDown(operation.Resource.Name) => NodeFate.Returns,
            OperationKind.Replace => NodeFate.Restarts,
            OperationKind.Update when now is not null && next is not null => restarts(now.Kind) || LiveSettings.TakeRestart(now, next) ? NodeFate.Restarts : NodeFate.Adapts,
            _ => null,
        };
        return fate is { } known ? new(operation.Resource.Name, known, (now?.Kind ?? next!.Kind) == NodeKind.Data) : null;
    }

    private bool IsDown(string node) => statuses.Any(s => s.Nodes.Any(n => n.Name == node && n.Role is null));

    private DataFate DataOf(RunningDeployment now, ImmutableArray<NodeChange> nodes)
    {
        var leaving = nodes.Where(n => n is { HoldsData: true, Fate: NodeFate.Leaves }).Select(n => n.Node).ToHashSet(StringComparer.Ordinal);
        if (leaving.Count == 0)
            return DataFate.Untouched;
        if (now.DataNodes.Any(n => !leaving.Contains(n.Name)))
            return DataFate.OnOthers;
        return plan.Operations.Any(o => o.LosesData && leaving.Any(node => o.Resource.Name == node || o.Resource.Name.StartsWith($"{node}-", StringComparison.Ordinal)))
            ? DataFate.Deleted
            : DataFate.Kept;
    }

    private List<LeadWalk> Walk(RunningDeployment now, RedisPlan planned, ImmutableArray<NodeChange> nodes)
    {
        var walks = new List<LeadWalk>();
        foreach (var shard in now.DataNodes.GroupBy(n => n.Shard ?? 0))
        {
            // The slots of one that goes move before it does.
            if (planned.DataNodes.All(n => (n.Shard ?? 0) != shard.Key))
                continue;
            ImmutableArray<string> order = [.. planned.DataNodes.Where(n => (n.Shard ?? 0) == shard.Key).Select(n => n.Name).Union(shard.Select(n => n.Name), StringComparer.Ordinal)];
            var walk = new LeadWalk(now.Shape.Failover, order, LeaderOf(shard));
            foreach (var node in nodes.Where(n => n.Fate is NodeFate.Restarts or NodeFate.Leaves && order.Contains(n.Node, StringComparer.Ordinal)))
                walk.Stop(node.Node, returns: node.Fate == NodeFate.Restarts);
            walk.End();
            walks.Add(walk);
        }

        return walks;
    }

    /// <summary>Who was planned to lead, where nobody could be asked; null where nobody leads.</summary>
    private string? LeaderOf(IEnumerable<RunningNode> shard)
    {
        var known = statuses.SelectMany(s => s.Nodes).Where(n => shard.Any(planned => planned.Name == n.Name)).ToList();
        return known.Count == 0 ? shard.First().Name : known.FirstOrDefault(n => n.Role == NodeRole.Primary)?.Name;
    }
}
