using System.Collections.Immutable;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>
/// Finds the connections to one primary that may write. A server shows only each connection's last command, and a reader may write
/// next, so every connection counts that was seen doing an application's work. It then counts until it closes.
/// </summary>
/// <param name="database">The only database that is imported, or null.</param>
internal sealed class PrimaryWriters(int? database)
{
    /// <summary>The commands with which clients connect, listen or monitor a server.</summary>
    private static readonly ImmutableHashSet<string> s_passive =
    [
        "NULL", "auth", "hello", "client", "command", "info", "config", "cluster", "acl", "module", "role", "time",
        "dbsize", "lastsave", "latency", "slowlog", "memory", "monitor", "readonly", "replconf", "pubsub",
        "subscribe", "psubscribe", "ssubscribe", "unsubscribe", "punsubscribe", "sunsubscribe",
    ];

    /// <summary>A health check sends these, but so does a pool after each use.</summary>
    private static readonly ImmutableHashSet<string> s_mayFollowWrite = ["ping", "echo", "select"];

    private HashSet<(long Id, string Address)> _writers = [];
    private InfoReply? _previous;

    /// <summary>Returns the listed connections that may write.</summary>
    /// <param name="info">The primary's <c>INFO</c>, read before the list.</param>
    /// <param name="elapsed">The time since the previous sample began.</param>
    public List<ConnectedClient> Observe(InfoReply info, string clientList, TimeSpan elapsed)
    {
        // With RESP3, the text begins with its format.
        var all = ConnectedClient.ParseAll(clientList.StartsWith("txt:", StringComparison.Ordinal) ? clientList[4..] : clientList).ToList();
        var hasTakenWrite = HasTakenWrite(info);
        var suspects = all.Where(client => !client.IsOwn && (IsWorking(client) || (hasTakenWrite && MayHideWrite(client, elapsed))));
        _writers.UnionWith(suspects.Where(client => database is null || client.Database == database).Select(IdentityOf));
        var connected = all.FindAll(client => _writers.Contains(IdentityOf(client)));
        (_writers, _previous) = ([.. connected.Select(IdentityOf)], info);
        return connected;
    }

    // A restarted server gives out the same IDs again.
    private static (long, string) IdentityOf(ConnectedClient client) => (client.Id, client.Address);

    private static bool IsWorking(ConnectedClient client) =>
        !s_passive.Contains(client.Command.Split('|')[0]) && !s_mayFollowWrite.Contains(client.Command);

    private static bool MayHideWrite(ConnectedClient client, TimeSpan elapsed)
    {
        // A subscriber pings too, and so does the import's own connection for client tracking.
        var isListening = client.Flags.AsSpan().ContainsAny('P', 't');
        // Idle times are whole seconds.
        var wasActive = client.IdleSeconds <= elapsed.TotalSeconds + 1;
        return s_mayFollowWrite.Contains(client.Command) && wasActive && !isListening;
    }

    // A save resets the counter, and may thus hide a write.
    private bool HasTakenWrite(InfoReply info)
    {
        const string Changes = "rdb_changes_since_last_save";
        return _previous is not null && (info.Number(Changes) is not { } changes || changes != _previous.Number(Changes));
    }
}
