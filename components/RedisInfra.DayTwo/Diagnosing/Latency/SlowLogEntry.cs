using System.Globalization;
using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>An entry of <c>SLOWLOG GET</c> as the server has it. Its arguments include values, and must not be shown.</summary>
internal sealed record SlowLogEntry(long Seconds, long Microseconds, byte[][] Arguments, string Address, string ClientName)
{
    // The Lua scripts in rebalance.sh start with this comment.
    private const string OwnScriptMark = "--redisinfra";

    // The node scripts' connections have no name, and the slow log has no user. But only they send these commands.
    private static readonly string[] s_maintenanceCommands =
    [
        "acl", "auth", "bgrewriteaof", "bgsave", "client", "cluster", "command", "config", "failover", "hello", "info",
        "latency", "migrate", "ping", "psync", "replconf", "replicaof", "restore-asking", "role", "slaveof", "slowlog",
        "sync",
    ];

    // Redis does not mark these as fast, because they may free a large value.
    private static readonly string[] s_stringWrites = ["set", "setex", "psetex"];

    /// <summary>The command's name, in lower case.</summary>
    public string Name => TextAt(0)?.ToLowerInvariant() ?? "";

    /// <summary>Whether the client is the node's link to its primary.</summary>
    public bool IsReplicated { get; init; }

    // A replica does not know who sent a command, but only a load sends these.
    private bool IsOfLoad => Name is "restore" || (Name is "flushall" && TextAt(1) is RestoreMarker.FlushOption);

    private bool IsScript => Name is "eval" or "eval_ro" or "evalsha" or "evalsha_ro" or "fcall" or "fcall_ro";

    public static bool IsMaintenance(string command) => s_maintenanceCommands.Contains(command);

    /// <summary>Returns what may be shown of the entry.</summary>
    /// <param name="firstKey">The position of the command's first key, or 0.</param>
    /// <param name="isFast">Whether the server marks the command as fast.</param>
    public SlowCommand ToCommand(string node, int firstKey, bool isFast)
    {
        var key = KeyOf(firstKey);
        var at = DateTimeOffset.FromUnixTimeSeconds(Seconds);
        var command = new SlowCommand(at, node, Microseconds / 1000.0, Title(), key, Client: "replication")
        {
            Connection = IsReplicated ? null : SeenConnection.Of(node, Address) with { At = at },
            ClientName = PrintableText.Of(ClientName),
            IsOwn = IsOwn(key),
            IsReplicated = IsReplicated,
            TakesConstantTime = isFast || s_stringWrites.Contains(Name),
        };
        return command.With(ClientOrigins.None);
    }

    private bool IsOwn(string? key) =>
        ConnectedClient.IsOwnName(ClientName)
        || (ClientName.Length == 0 && IsMaintenance(Name))
        || (IsReplicated && IsOfLoad)
        || (IsScript && TextAt(1)?.StartsWith(OwnScriptMark, StringComparison.Ordinal) == true)
        || key?.StartsWith("redisinfra:", StringComparison.Ordinal) == true;

    private string Title()
    {
        var name = Name.ToUpperInvariant();
        var isNamedScript = IsScript && Name is not ("eval" or "eval_ro");
        if (isNamedScript)
            return $"{name} {TextAt(1)}";
        var hasSubcommands = Name is "debug" || AclCatalog.Family(Name).Skip(1).Any();
        return hasSubcommands && TextAt(1) is { } subcommand ? $"{name} {subcommand.ToUpperInvariant()}" : name;
    }

    private string? KeyOf(int firstKey)
    {
        if (IsScript)
            return int.TryParse(TextAt(2), CultureInfo.InvariantCulture, out var keys) && keys > 0 ? TextAt(3) : null;
        if (Name is "keys")
            return TextAt(1);
        return firstKey > 0 ? TextAt(firstKey) : null;
    }

    private string? TextAt(int position) => position < Arguments.Length ? PrintableText.Of(Arguments[position]) : null;
}
