namespace RedisInfra.Topology;

/// <summary>Identifies the directives that can be changed on a running node without affecting other nodes or clients. Other changes need a restart.</summary>
public static class LiveSettings
{
    /// <summary>Returns whether a node must restart to match its plan. This predicts the decision of <c>apply.sh</c>.</summary>
    public static bool TakeRestart(RunningNode now, NodePlan planned)
    {
        if (now.Address != planned.Address || now.Kind == NodeKind.Sentinel)
            return now.Address != planned.Address;
        var next = RunningNode.Of(planned, control: null).Configuration;
        return now.Configuration.Keys.Any(name => !next.ContainsKey(name))
            || DirectiveCatalog.All.Values.Any(d => d.TakesRestart
                && !string.Equals(now.Configuration.GetValueOrDefault(d.Name), next.GetValueOrDefault(d.Name), StringComparison.Ordinal));
    }

    /// <summary>
    /// Returns whether a directive can be changed at run time: with <c>CONFIG SET</c> on a data node, or as a sentinel's setting for its primary.
    /// </summary>
    public static bool Includes(NodeKind kind, Directive directive) => kind == NodeKind.Data
        ? DirectiveCatalog.All.GetValueOrDefault(directive.Name)?.IsLive == true
        : directive.Name.StartsWith("sentinel ", StringComparison.Ordinal) && directive.Name.Count(c => c == ' ') == 2;

    /// <summary>Returns the live directives shared by all nodes of a kind, as configuration file text. Empty if there are no such nodes.</summary>
    public static string Of(RedisPlan plan, NodeKind kind) =>
        Directive.Render(plan.Nodes.FirstOrDefault(n => n.Kind == kind)?.Directives.Where(d => Includes(kind, d)) ?? []);
}
