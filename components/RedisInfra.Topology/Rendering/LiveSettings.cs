namespace RedisInfra.Topology;

/// <summary>Identifies the directives that can be changed on a running node without affecting other nodes or clients. Other changes need a restart.</summary>
public static class LiveSettings
{
    /// <summary>Returns whether a node must restart to match its plan. This predicts the decision of <c>apply.sh</c>.</summary>
    public static bool TakeRestart(RunningNode now, NodePlan planned)
    {
        if (now.Address != planned.Address || now.Kind == NodeKind.Sentinel)
            return now.Address != planned.Address;
        return RequireRestart(now.Configuration, RunningNode.Of(planned, control: null).Configuration);
    }

    /// <summary>Returns whether a data node must restart to get from one set of directives to another, each by name.</summary>
    public static bool RequireRestart(IReadOnlyDictionary<string, string> now, IReadOnlyDictionary<string, string> next) =>
        now.Keys.Any(name => !next.ContainsKey(name))
        || next.Any(directive => AppliesAtStart(directive.Key) && !string.Equals(now.GetValueOrDefault(directive.Key), directive.Value, StringComparison.Ordinal));

    /// <summary>Returns whether a data node must restart to apply a new value of this directive.</summary>
    public static bool AppliesAtStart(string directive) => DirectiveCatalog.All.GetValueOrDefault(directive)?.TakesRestart == true;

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
