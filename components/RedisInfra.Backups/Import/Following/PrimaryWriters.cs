using System.Collections.Immutable;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>
/// Infers which connections to one primary may write. A server shows only each connection's last command, so a connection also
/// counts if it used any key between two samples in which the primary took a write. It then counts until it closes.
/// </summary>
/// <param name="writeCommands">Empty if the source does not list them.</param>
/// <param name="database">The only database that is imported, or null.</param>
internal sealed class PrimaryWriters(ImmutableHashSet<string> writeCommands, int? database)
{
    /// <summary>The commands with which clients connect, stay connected or monitor a server.</summary>
    private static readonly ImmutableHashSet<string> s_keyless =
    [
        "NULL", "auth", "hello", "select", "ping", "echo", "client", "command", "info", "config", "cluster", "acl", "module", "role", "time",
        "dbsize", "lastsave", "latency", "slowlog", "memory", "monitor", "readonly", "replconf", "pubsub", "publish", "spublish",
        "subscribe", "psubscribe", "ssubscribe", "unsubscribe", "punsubscribe", "sunsubscribe",
    ];

    private static readonly ImmutableHashSet<string> s_mayWrapWrites = ["eval", "evalsha", "fcall", "multi", "exec"];

    private HashSet<(long Id, string Address)> _writers = [];
    private InfoReply? _previous;

    /// <summary>Returns the listed connections that may write.</summary>
    /// <param name="info">The primary's <c>INFO</c>, read before the list.</param>
    /// <param name="elapsed">The time since the previous sample began.</param>
    public List<ConnectedClient> Observe(InfoReply info, string clientList, TimeSpan elapsed)
    {
        // With RESP3, the text begins with its format.
        var all = ConnectedClient.ParseAll(clientList.StartsWith("txt:", StringComparison.Ordinal) ? clientList[4..] : clientList).ToList();
        var applications = all.FindAll(client => !client.IsOwn);
        var suspects = applications.Where(HasJustWritten).Concat(FindActiveDuringWrites(info, applications, elapsed));
        _writers.UnionWith(suspects.Where(client => database is null || client.Database == database).Select(IdentityOf));
        var connected = all.FindAll(client => _writers.Contains(IdentityOf(client)));
        (_writers, _previous) = ([.. connected.Select(IdentityOf)], info);
        return connected;
    }

    // A restarted server gives out the same IDs again.
    private static (long, string) IdentityOf(ConnectedClient client) => (client.Id, client.Address);

    private static bool UsesKeys(ConnectedClient client) => !s_keyless.Contains(client.Command.Split('|')[0]);

    // A subscriber pings too, and so does the import's own connection for client tracking.
    private static bool MayBePoolCheck(ConnectedClient client) => client.Command is "ping" && !client.Flags.AsSpan().ContainsAny('P', 't');

    private static long? ClosedConnectionsOf(InfoReply info) => info.Number("total_connections_received") - info.Number("connected_clients");

    private bool HasJustWritten(ConnectedClient client) =>
        writeCommands.IsEmpty ? UsesKeys(client) : writeCommands.Contains(client.Command) || s_mayWrapWrites.Contains(client.Command);

    private List<ConnectedClient> FindActiveDuringWrites(InfoReply info, List<ConnectedClient> clients, TimeSpan elapsed)
    {
        const string Changes = "rdb_changes_since_last_save";
        if (_previous is null)
            return [];
        var (before, now) = (_previous.Number(Changes), info.Number(Changes));
        // A save resets the counter.
        var isUnchanged = now is not null && (now == before || now == 0);
        if (isUnchanged)
            return [];

        // Idle times are whole seconds.
        var active = clients.FindAll(client => client.IdleSeconds <= elapsed.TotalSeconds + 1);
        var usingKeys = active.FindAll(UsesKeys);
        // A pool may ping after each use. But so do health checks, so pings count only if nothing else explains the write.
        var isUnexplained = now > before && usingKeys.Count == 0 && ClosedConnectionsOf(info) <= ClosedConnectionsOf(_previous);
        return isUnexplained ? active.FindAll(MayBePoolCheck) : usingKeys;
    }
}
