using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>
/// Finds the directives that the plan leaves at the server's default, and that someone has set on a running node. An update does not revert them,
/// because that could undo the remedy for an incident, such as a higher <c>maxclients</c>.
/// </summary>
internal static class UnplannedDirectives
{
    /// <summary>The descriptors that a server keeps for itself if the limit on open files makes it lower <c>maxclients</c>.</summary>
    private const int ReservedFiles = 32;

    /// <summary>The node scripts set these as they need.</summary>
    private static readonly string[] s_managed =
    [
        "aof-load-truncated", "cluster-replica-no-failover", "min-replicas-to-write", "replica-ignore-disk-write-errors",
        "replica-priority", "shutdown-on-sigterm",
    ];

    /// <summary>Redis and Valkey have different defaults for these.</summary>
    private static readonly string[] s_varying = ["lazyfree-lazy-user-flush", "replica-lazy-flush"];

    private static readonly string[] s_compared =
    [
        .. DirectiveCatalog.All.Values.Where(known => known is { IsLive: true, NewName: null } && ServerDefaults.Of(known.Name) is not null)
            .Select(known => known.Name)
            .Except([.. s_managed, .. s_varying], StringComparer.Ordinal),
    ];

    /// <summary>Returns one line for each such directive of each data node.</summary>
    /// <exception cref="RedisNodeException">A node does not answer.</exception>
    public static async Task<ImmutableArray<string>> FindAsync(RunningDeployment deployment)
    {
        using var nodes = new RedisNodes(deployment, TimeProvider.System);

        // A node that waits for its restart still has the directives that were removed from the plan.
        var current = deployment.DataNodes.Where(node => !node.Configuration.IsEmpty && deployment.OutdatedNodes?.Contains(node.Name, StringComparer.Ordinal) != true);
        var found = await Task.WhenAll(current.Select(async node =>
        {
            var unplanned = s_compared.Except(node.Configuration.Keys, StringComparer.Ordinal);
            var reply = await nodes.ListAsync(node, Login.Operator, ["CONFIG", "GET", .. unplanned]);
            return from pair in reply.Chunk(2).OrderBy(pair => pair[0], StringComparer.Ordinal)
                   where !IsDefault(pair[0], pair[1])
                   select $"{node.Name}: {pair[0]} is \"{pair[1]}\", and its default is \"{ServerDefaults.Of(pair[0])}\" [unplanned-directive]";
        }));
        return [.. found.SelectMany(lines => lines)];
    }

    public static bool IsDefault(string name, string value) =>
        DefaultDirectives.IsSame(value, ServerDefaults.Of(name)) || (name == "maxclients" && FollowsFileLimit(value));

    // A server does not report that limit, but it is a round number.
    private static bool FollowsFileLimit(string maxClients)
    {
        var files = long.Parse(maxClients, CultureInfo.InvariantCulture) + ReservedFiles;
        return files % 1024 == 0 || files % 1000 == 0;
    }
}
