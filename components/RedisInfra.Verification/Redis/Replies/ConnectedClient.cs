using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>One line of <c>CLIENT LIST</c>. Drills and <c>diagnose</c> both read it. The client chose its texts.</summary>
internal sealed partial record ConnectedClient
{
    /// <summary>The name that this program gives its connections.</summary>
    public const string OwnName = "redisinfra";

    /// <summary>How a proxy of the primary Service names its polls. The port on which it answers a <see cref="ProxyQuery"/> follows.</summary>
    public const string ProxyPrefix = "redisinfra-proxy:";

    public required long Id { get; init; }

    /// <summary>The client's address, without its port.</summary>
    public required string Host { get; init; }

    /// <summary>The client's address with its port, by which <c>MONITOR</c> names the connection.</summary>
    public string Address { get; init; } = "";

    public long Database { get; init; }

    /// <summary>The server's port to which the client connected.</summary>
    public int? LocalPort { get; init; }

    public required string User { get; init; }

    /// <summary>Empty if the client has set none.</summary>
    public required string Name { get; init; }

    /// <summary>Empty if the client has not sent it, and before Redis 7.2.</summary>
    public required string Library { get; init; }

    public required string LibraryVersion { get; init; }

    /// <summary>The last command, as ACL rules name it, such as <c>client|id</c>.</summary>
    public required string Command { get; init; }

    public required string Flags { get; init; }

    public required long IdleSeconds { get; init; }

    public long? AgeSeconds { get; init; }

    /// <summary>Null if the server does not count them.</summary>
    public required long? CommandCount { get; init; }

    /// <summary>The bytes of all its requests. Null if the server does not count them.</summary>
    public long? RequestBytes { get; init; }

    /// <summary>The bytes of all replies to it. Null if the server does not count them.</summary>
    public long? ReplyBytes { get; init; }

    /// <summary>The bytes of requests that the server has not run yet, and of replies that are not read yet.</summary>
    public required long BufferBytes { get; init; }

    /// <summary>The commands that wait for <c>EXEC</c>; 0 outside a transaction.</summary>
    public long QueuedCommands { get; init; }

    /// <summary>The number of patterns to which it has subscribed.</summary>
    public long Patterns { get; init; }

    /// <summary>The port in the name of a proxy's poll. Null for any other name.</summary>
    public int? ProxyPort => Name.StartsWith(ProxyPrefix, StringComparison.Ordinal) ? PortOf(Name) : null;

    public bool IsSubscriber => Flags.Contains('P', StringComparison.Ordinal);

    /// <summary>Whether the client is silent by design, as a subscriber, a blocked client or a monitor is.</summary>
    public bool IsWaiting => Flags.AsSpan().ContainsAny('P', 'b', 'O');

    /// <summary>Whether the connection belongs to the deployment itself, or to this program.</summary>
    public bool IsOwn
    {
        get
        {
            var isReplication = Flags.AsSpan().ContainsAny('S', 'M');
            var isMonitorLoop = User is AclUsers.Operator && Name is "" && Command is "info" or "subscribe";
            return isReplication || isMonitorLoop || IsOwnName(Name) || IsOwnUser(User);
        }
    }

    public static IEnumerable<ConnectedClient> ParseAll(string reply) =>
        reply.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => Of(InfoReply.ParseClient(line)));

    /// <summary>Returns whether a client's name is one that this program, a proxy or a sentinel gives its connections.</summary>
    public static bool IsOwnName(string name) =>
        name is OwnName or "redis_exporter"
        || name.StartsWith("redisinfra-monitor:", StringComparison.Ordinal)
        || name.StartsWith(ProxyPrefix, StringComparison.Ordinal)
        || SentinelName().IsMatch(name);

    // People use the operator too.
    public static bool IsOwnUser(string user) => user is AclUsers.Replication or AclUsers.Monitor;

    public static string HostOf(string address) =>
        address.LastIndexOf(':') is > 0 and var colon ? address[..colon] : address;

    public static int? PortOf(string address) => ushort.TryParse(address.Split(':')[^1], CultureInfo.InvariantCulture, out var port) ? port : null;

    /// <summary>Replaces a name's final number by <c>*</c>, because many libraries number their connections.</summary>
    /// <remarks>monitor-clients.sh has the same rule.</remarks>
    public static string WithoutNumber(string name) => FinalNumber().Replace(name, "*");

    private static ConnectedClient Of(InfoReply fields) => new()
    {
        Id = fields.Number("id") ?? 0,
        Host = HostOf(fields["addr"]),
        Address = fields["addr"],
        Database = fields.Number("db") ?? 0,
        LocalPort = PortOf(fields["laddr"]),
        User = fields["user"],
        Name = fields["name"],
        Library = fields["lib-name"],
        LibraryVersion = fields["lib-ver"],
        Command = fields["cmd"],
        Flags = fields["flags"],
        IdleSeconds = fields.Number("idle") ?? 0,
        AgeSeconds = fields.Number("age"),
        CommandCount = fields.Number("tot-cmds"),
        RequestBytes = fields.Number("tot-net-in"),
        ReplyBytes = fields.Number("tot-net-out"),
        QueuedCommands = Math.Max(0, fields.Number("multi") ?? 0),
        Patterns = fields.Number("psub") ?? 0,
        BufferBytes = (fields.Number("omem") ?? 0) + (fields.Number("qbuf") ?? 0),
    };

    // From the right, so that a long run of digits inside a name takes linear time.
    [GeneratedRegex(@"[0-9]+\z", RegexOptions.RightToLeft, matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex FinalNumber();

    [GeneratedRegex(@"^sentinel-[0-9a-f]{8}-(?:cmd|pubsub)\z", RegexOptions.None, matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex SentinelName();
}
