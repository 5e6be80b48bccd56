using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;
using static System.FormattableString;

namespace RedisInfra.Verification;

/// <summary>Checks that every node sees the same healthy cluster, and that all primaries have the same function libraries.</summary>
/// <remarks>
/// <para>All nodes agree on the cluster's layout. Every slot has a primary, and no slot is left in the middle of a migration. All primaries have their
/// replicas and the same function libraries.</para>
/// </remarks>
internal sealed class ClusterCheck() : Check("cluster")
{
    public override Applicability ApplicabilityTo(RunningDeployment deployment) =>
        Applicability.OnlyIf(deployment.Shape.Failover == FailoverMode.Cluster, otherwise: "the deployment is not a cluster");

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var views = new ConcurrentDictionary<string, string>(StringComparer.Ordinal);
        var libraries = new ConcurrentDictionary<string, ImmutableDictionary<string, string>>(StringComparer.Ordinal);
        var problems = await EachAsync(context.Deployment.DataNodes, async node =>
        {
            var state = InfoReply.Parse(await context.Nodes.TextAsync(node, Login.Operator, "CLUSTER", "INFO"))["cluster_state"];
            var nodes = await context.Nodes.ClusterNodesAsync(node);
            if (nodes.Any(n => n is { IsMyself: true, IsPrimary: true }))
                libraries[node.Name] = await FunctionLibraries.ReadAsync(context.Nodes, node);
            views[node.Name] = DescribeLayout(nodes);
            return FindViewProblems(state, nodes, context.Shape).Select(p => $"{node.Name}: {p}");
        });

        var minorityViews = views
            .GroupBy(view => view.Value, StringComparer.Ordinal)
            .OrderByDescending(sameLayout => sameLayout.Count())
            .Skip(1)
            .SelectMany(sameLayout => sameLayout);
        foreach (var view in minorityViews.OrderBy(v => v.Key, StringComparer.Ordinal))
            problems = problems.Add($"{view.Key} disagrees with most nodes about the cluster's layout [cluster-views-differ]");
        return new Finding([.. problems, .. FunctionLibraries.Differences(libraries)], string.Create(
            CultureInfo.InvariantCulture,
            $"{context.Shape.Slots} slots on {Count(context.Shape.Primaries, "shard")}, {Count(context.Shape.ReplicasPerPrimary, "replica")} each"));
    }

    /// <summary>Lists the problems in one node's <c>cluster_state</c> and <c>CLUSTER NODES</c>.</summary>
    internal static IEnumerable<StatusProblem> FindViewProblems(string state, ImmutableArray<ClusterNode> nodes, ExpectedShape shape)
    {
        if (state is not "ok")
            yield return new($"cluster_state is {state}", Code: "cluster-down");
        if (nodes.Any(n => n.MovesSlots))
            yield return new(
                "has an open slot, which is migrating or importing. If no update is running, run the update to close it",
                Code: "slot-open");
        if (nodes.Length != shape.DataNodes)
            yield return new(Invariant($"knows {nodes.Length} nodes, planned {shape.DataNodes}"), Code: "node-count");
        foreach (var node in nodes.Where(n => n.Flags.Any(IsProblemFlag)))
            yield return new($"sees {node.Address} as {string.Join(',', node.Flags)}", Code: "node-flagged");

        var covered = nodes.Where(n => n.IsPrimary).Sum(n => n.Slots.Sum(s => s.Count));
        if (covered != shape.Slots)
            yield return new(Invariant($"{covered} of {shape.Slots} slots are covered"), Code: "slots-uncovered");

        var primaries = nodes.Where(n => n.IsPrimary && !n.Slots.IsEmpty).ToArray();
        if (primaries.Length != shape.Primaries)
            yield return new(
                Invariant($"{primaries.Length} primaries hold slots, planned {shape.Primaries}"),
                Code: "primary-count");
        foreach (var primary in primaries)
        {
            var replicas = nodes.Count(n => string.Equals(n.PrimaryId, primary.Id, StringComparison.Ordinal));
            if (replicas != shape.ReplicasPerPrimary)
            {
                yield return new(
                    Invariant($"primary {primary.Address} has {Count(replicas, "replica")}, planned {shape.ReplicasPerPrimary}"),
                    Code: "replica-count");
            }
        }
    }

    private static bool IsProblemFlag(string flag) => flag.StartsWith("fail", StringComparison.Ordinal) || flag is "handshake" or "noaddr";

    /// <summary>Describes each node's primary and slots. All nodes must report the same layout.</summary>
    private static string DescribeLayout(ImmutableArray<ClusterNode> nodes) => string.Join('\n', nodes
        .Select(n => $"{n.Id} {n.PrimaryId} {string.Join(',', n.Slots)}").Order(StringComparer.Ordinal));
}
