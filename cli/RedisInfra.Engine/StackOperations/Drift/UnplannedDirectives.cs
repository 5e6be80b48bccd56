using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>
/// Finds the directives that someone has set on a running node, and that only a restart reverts. Those are the ones that the plan leaves at the
/// server's default, and the planned ones that are not live. An update keeps the former, because one may be the remedy for an incident.
/// </summary>
internal static class UnplannedDirectives
{
    /// <summary>The descriptors that a server keeps for itself if the limit on open files makes it lower <c>maxclients</c>.</summary>
    private const int ReservedFiles = 32;

    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(250);

    /// <summary>The node scripts change these for a while, as until a restarted replica has synchronized.</summary>
    private static readonly string[] s_transient =
        ["aof-load-truncated", "cluster-replica-no-failover", "replica-ignore-disk-write-errors", "replica-priority"];

    /// <summary>The node scripts choose the first two, and Redis and Valkey have different defaults for the others.</summary>
    private static readonly string[] s_varying = ["min-replicas-to-write", "shutdown-on-sigterm", "lazyfree-lazy-user-flush", "replica-lazy-flush"];

    private static readonly string[] s_withDefault =
    [
        .. DirectiveCatalog.All.Values.Where(known => known is { IsLive: true, NewName: null } && ServerDefaults.Of(known.Name) is not null)
            .Select(known => known.Name)
            .Except(s_varying, StringComparer.Ordinal),
    ];

    /// <summary>Returns one line for each such directive of each data node.</summary>
    /// <exception cref="RedisNodeException">A node does not answer.</exception>
    public static async Task<ImmutableArray<string>> FindAsync(RunningDeployment deployment)
    {
        using var nodes = new RedisNodes(deployment, TimeProvider.System);

        // A node that waits for its restart still has the directives of an earlier plan.
        var pending = new PendingRestart(deployment);
        var current = deployment.DataNodes.Where(node => !node.Configuration.IsEmpty && !pending.MayBeOutdated(node));
        var found = await Task.WhenAll(current.Select(node =>
            Polling.UntilAsync(() => CompareAsync(nodes, node), HasSettled, s_patience, s_pause, TimeProvider.System, CancellationToken.None)));
        return [.. found.SelectMany(changes => changes.Values)];
    }

    public static bool IsDefault(string name, string value) =>
        DefaultDirectives.IsSame(value, ServerDefaults.Of(name)) || (name == "maxclients" && FollowsFileLimit(value));

    private static bool HasSettled(SortedDictionary<string, string> changes) => !s_transient.Any(changes.ContainsKey);

    /// <summary>Returns a line for each changed directive, by its name.</summary>
    private static async Task<SortedDictionary<string, string>> CompareAsync(RedisNodes nodes, RunningNode node)
    {
        var notLive = node.Configuration.Keys.Where(name => DirectiveCatalog.All.GetValueOrDefault(name) is { IsLive: false });
        var unplanned = s_withDefault.Except(node.Configuration.Keys, StringComparer.Ordinal);
        var changes = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var pair in (await nodes.ListAsync(node, Login.Operator, ["CONFIG", "GET", .. notLive, .. unplanned])).Chunk(2))
        {
            var (name, value) = (pair[0], pair[1]);
            var isAsExpected = node.Configuration.TryGetValue(name, out var planned) ? value == planned : IsDefault(name, value);
            if (!isAsExpected)
                changes[name] = $"{node.Name}: {name} is \"{value}\" instead of \"{planned ?? ServerDefaults.Of(name)}\" [unplanned-directive]";
        }

        return changes;
    }

    // A server does not report that limit, but it is a round number.
    private static bool FollowsFileLimit(string maxClients)
    {
        var files = long.Parse(maxClients, CultureInfo.InvariantCulture) + ReservedFiles;
        return files % 1024 == 0 || files % 1000 == 0;
    }
}
