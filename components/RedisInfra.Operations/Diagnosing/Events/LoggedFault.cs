using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>A line in which a server or a sentinel reports a fault.</summary>
/// <param name="Detail">The client that the line describes, or else its message.</param>
internal sealed record LoggedFault(DateTimeOffset At, string Node, LoggedFaultKind Kind, string Detail)
{
    // Valkey writes "primary" where Redis writes "master".
    public static string[] LostLinkPhrases { get; } = ["Connection with master lost", "Connection with primary lost"];

    private static readonly (LoggedFaultKind Kind, string[] Phrases)[] s_phrases =
    [
        (LoggedFaultKind.SenderDropped, ["reached max query buffer length"]),
        (LoggedFaultKind.ReaderDropped, ["overcoming of output buffer limits"]),
        (LoggedFaultKind.ClientEvicted, ["Evicting client"]),
        (LoggedFaultKind.SlowFsync, ["AOF fsync is taking too long"]),
        (LoggedFaultKind.DiskError, LogPhrases.OfDiskError),
        (LoggedFaultKind.ForkFailed, LogPhrases.OfFailedFork),
        (LoggedFaultKind.HandshakeFailed, ["wrong version number", " alert ", "certificate verify failed", "not return a certificate", "unsupported protocol"]),
        (LoggedFaultKind.HttpRequest, ["Possible SECURITY ATTACK"]),
        (LoggedFaultKind.FullSync, ["sync: Flushing old data", "sync: Discarding old DB"]),
        (LoggedFaultKind.LinkLost, LostLinkPhrases),
        (LoggedFaultKind.PrimarySuspected, ["+sdown master"]),
        (LoggedFaultKind.FailoverAborted, ["-failover-abort-no-good"]),
        (LoggedFaultKind.Tilt, ["+tilt"]),
    ];

    /// <summary>Whether every drill, restart or change of role may cause such a line.</summary>
    internal bool ComesWithDisturbance => Kind
        is LoggedFaultKind.HandshakeFailed or LoggedFaultKind.FullSync or LoggedFaultKind.LinkLost
        or LoggedFaultKind.PrimarySuspected or LoggedFaultKind.FailoverAborted or LoggedFaultKind.Tilt;

    /// <summary>Returns null if the line reports no fault, or one of our own connections.</summary>
    public static LoggedFault? Of(string node, LogEntry entry)
    {
        var (kind, phrases) = Array.Find(s_phrases, known => entry.Says(known.Phrases));
        return kind switch
        {
            _ when phrases is null => null,
            LoggedFaultKind.SenderDropped or LoggedFaultKind.ReaderDropped or LoggedFaultKind.ClientEvicted => OfClient(node, entry, kind),
            LoggedFaultKind.HandshakeFailed when !entry.Says("Error accepting a client") => null,
            _ => new(entry.At, node, kind, PrintableText.OfLine(entry.Message)),
        };
    }

    // The line itself is not kept, because it may end with the start of a request.
    private static LoggedFault? OfClient(string node, LogEntry entry, LoggedFaultKind kind)
    {
        var client = ConnectedClient.ParseAll(entry.Message).First();
        if (client.Flags.Contains('S', StringComparison.Ordinal))
            return new(entry.At, node, LoggedFaultKind.ReplicaDropped, $"the replica at {PrintableText.Of(client.Host)}");
        if (client.IsOwn)
            return null;
        return new(entry.At, node, client.IsSubscriber ? LoggedFaultKind.SubscriberDropped : kind, ClientList.Describe(client));
    }
}
