namespace RedisInfra.Topology;

/// <summary>Decides which changes apply to a running node, and which need a restart.</summary>
/// <remarks>
/// A node restarts if a directive is removed, because it does not remember the default, or if <c>directives.txt</c> marks a changed directive with
/// <c>start</c>. The port is such a directive, because the other nodes know a node by it. <c>apply.sh</c> gets the same list through <see cref="NodeScripts"/>.
/// A directive that <c>directives.txt</c> lacks always needs a restart.
/// </remarks>
internal static class LiveSettings
{
    /// <summary>Returns whether a node must restart to match its plan.</summary>
    public static bool RequiresRestart(RunningNode now, NodePlan planned)
    {
        if (now.Address != planned.Address || now.Kind == NodeKind.Sentinel)
            return now.Address != planned.Address;
        return RequireRestart(now.Configuration, RunningNode.Of(planned, control: null).Configuration);
    }

    /// <summary>Returns whether a data node must restart to change from its current directives to the next ones. Both are keyed by directive name.</summary>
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

    /// <summary>Returns whether a running pod gets a new value of this directive. A pod restarts for any other directive.</summary>
    /// <remarks>A maxmemory derived from the memory limit changes only at restart, because the pod gets its new memory limit only then.</remarks>
    public static bool AppliesToRunningPod(NodeKind kind, Directive directive, RedisSettings settings) =>
        Includes(kind, directive) && (directive.Name != "maxmemory" || settings.Memory.MaxMemory is not null);

    /// <summary>
    /// Returns the names of the user's directives. A pod restarts when this list changes, because it cannot detect a removed directive itself.
    /// </summary>
    public static string RemovableDirectives(NodeKind kind, RedisSettings settings) =>
        kind == NodeKind.Data ? string.Join(' ', settings.Directives.Keys) : "";
}
