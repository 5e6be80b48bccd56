using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>A line in which a server or a sentinel reports a fault.</summary>
/// <param name="Detail">The client that the line describes, or else its message.</param>
internal sealed record LoggedFault(DateTimeOffset At, string Node, LoggedFaultKind Kind, string Detail)
{
    private static readonly (LoggedFaultKind Kind, LogPhrase Phrase)[] s_kinds =
    [
        (LoggedFaultKind.SenderDropped, LogPhrases.QueryBufferFull),
        (LoggedFaultKind.ReaderDropped, LogPhrases.OutputBufferFull),
        (LoggedFaultKind.ClientEvicted, LogPhrases.ClientEvicted),
        (LoggedFaultKind.SlowFsync, LogPhrases.SlowFsync),
        (LoggedFaultKind.DiskError, LogPhrases.DiskError),
        (LoggedFaultKind.ForkFailed, LogPhrases.ForkFailed),
        (LoggedFaultKind.HandshakeFailed, LogPhrases.TlsError),
        (LoggedFaultKind.HttpRequest, LogPhrases.HttpRequest),
        (LoggedFaultKind.FullSync, LogPhrases.FullSyncLoading),
        (LoggedFaultKind.LinkLost, LogPhrases.LinkLost),
        (LoggedFaultKind.PrimarySuspected, LogPhrases.PrimarySuspected),
        (LoggedFaultKind.FailoverAborted, LogPhrases.NoFailoverCandidate),
        (LoggedFaultKind.Tilt, LogPhrases.Tilt),
    ];

    /// <summary>Whether every drill, restart or change of role may cause such a line.</summary>
    internal bool ComesWithDisturbance => Kind
        is LoggedFaultKind.HandshakeFailed or LoggedFaultKind.FullSync or LoggedFaultKind.LinkLost
        or LoggedFaultKind.PrimarySuspected or LoggedFaultKind.FailoverAborted or LoggedFaultKind.Tilt;

    /// <summary>The connection of the client that the line describes. Null for any other line.</summary>
    internal SeenConnection? Connection => Client is null ? null : SeenConnection.Of(Node, Client) with { At = At };

    private ConnectedClient? Client { get; init; }

    /// <summary>Returns null if the line reports no fault, or one of our own connections.</summary>
    public static LoggedFault? Of(string node, LogEntry entry)
    {
        var (kind, phrase) = Array.Find(s_kinds, known => entry.Says(known.Phrase));
        return kind switch
        {
            _ when phrase is null => null,
            LoggedFaultKind.SenderDropped or LoggedFaultKind.ReaderDropped or LoggedFaultKind.ClientEvicted => OfClient(node, entry, kind),
            LoggedFaultKind.HandshakeFailed when !entry.Says(LogPhrases.AcceptFailed) => null,
            _ => new(entry.At, node, kind, PrintableText.OfLine(entry.Message)),
        };
    }

    /// <summary>Names the real client in place of the node's peer.</summary>
    public LoggedFault With(ClientOrigins origins) => Client is null ? this : this with { Detail = ClientList.Describe(Client, origins.Of(Connection!)) };

    // The line itself is not kept, because it may end with the start of a request.
    private static LoggedFault? OfClient(string node, LogEntry entry, LoggedFaultKind kind)
    {
        var client = ConnectedClient.ParseAll(entry.Message).First();
        if (client.Flags.Contains('S', StringComparison.Ordinal))
            return new(entry.At, node, LoggedFaultKind.ReplicaDropped, $"the replica at {PrintableText.Of(client.Host)}");
        if (client.IsOwn)
            return null;
        var fault = new LoggedFault(entry.At, node, client.IsSubscriber ? LoggedFaultKind.SubscriberDropped : kind, Detail: "") { Client = client };
        return fault.With(ClientOrigins.None);
    }
}
