using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>The Redis ACL rules of an application's user on data nodes.</summary>
internal sealed class AclRules
{
    private const string Scripts = "+eval +evalsha +eval_ro +evalsha_ro +fcall +fcall_ro +script|load +script|exists";

    // Redisson asks for the two counts to learn whether it may subscribe to patterns and shard channels. They reveal no channel's name.
    private const string Reads = "+@read +subscribe +psubscribe +ssubscribe +pubsub|numpat +pubsub|shardnumsub";
    private const string Writes = "+@write +publish +spublish";
    private const string ReadsAndWrites = $"{Reads} {Writes} {Scripts} +time";
    private const string Queues = "+@list +@stream +@sortedset +exists +type +del +unlink +expire +pexpire +expireat +pexpireat +persist +ttl +pttl";

    /// <summary>The rules of each preset, by name. Anything added to a preset is granted to its existing users at their next update.</summary>
    internal static ImmutableSortedDictionary<string, string> Presets { get; } = new Dictionary<string, string>(StringComparer.Ordinal)
    {
        ["read"] = Reads,
        ["write"] = Writes,
        ["readwrite"] = ReadsAndWrites,
        ["rq"] = $"{ReadsAndWrites} +client|list", // a worker looks up its own address when it starts
        ["queue"] = $"{Queues} +subscribe +psubscribe +ssubscribe +publish +spublish {Scripts} +incr +set +hset +sadd",
        ["bullmq"] = $"+@string +@hash +@set {Queues} +rename +time {Scripts}",
    }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>The ACL categories that are reserved for the operator user, except for <see cref="GrantableCommands"/>.</summary>
    internal static ImmutableArray<string> OperatorCategories { get; } = ["admin", "dangerous"];

    /// <summary>Commands that change every key of a database, whatever the user's key patterns are.</summary>
    internal static ImmutableArray<string> WholeDatabaseCommands { get; } = ["flushdb", "flushall", "swapdb"];

    /// <summary>Commands in the reserved categories that an application may be granted by name, because they work on data or only report.</summary>
    internal static ImmutableArray<string> GrantableCommands { get; } =
        [.. WholeDatabaseCommands, "keys", "restore", "sort", "sort_ro", "client|list", "info", "role"];

    /// <summary>Commands that let one application harm another, because functions and scripts are shared by all users and run with the caller's permissions.</summary>
    internal static ImmutableArray<string> SharedScriptCommands { get; } = ["function", "script|flush", "script|kill", "script|debug"];

    // Removed from the categories that include them, because they can reveal other applications' key and channel names. A user must list them by name.
    private static readonly string[] s_explicitOnly = ["script", "scan", "randomkey", "pubsub", "client|tracking"];

    /// <summary>The commands that client libraries send to connect and to discover a cluster's nodes. Every user may run them.</summary>
    internal static ImmutableArray<string> ClientHandshakeCommands { get; } =
    [
        "info", "role", "cluster|nodes", "cluster|slots", "cluster|shards", "cluster|info", "cluster|myid", "cluster|keyslot",
        "unsubscribe", "punsubscribe", "sunsubscribe",
    ];

    private readonly ImmutableArray<AclPattern> _keys;
    private readonly ImmutableArray<string> _commands;

    public AclRules(UserSettings user, ImmutableArray<string> disabledCommands)
    {
        _keys = Simplify([.. user.Keys.Select(AclPattern.OfKeys)]);
        ChannelPatterns = [.. Simplify([.. user.Channels.Select(AclPattern.OfChannels)]).Select(channel => channel.Glob)];
        var requested = Expand(user.Commands).ToList();
        _commands = Arrange(requested.Where(IsCategory), requested.Where(rule => !IsCategory(rule)), disabledCommands);
    }

    /// <summary>The patterns of the keys whose values the user may read, without ACL prefixes.</summary>
    public ImmutableArray<string> ReadableKeyPatterns => [.. _keys.Where(key => key.Reads).Select(key => key.Glob)];

    /// <summary>The patterns of the keys that the user may change, without ACL prefixes.</summary>
    public ImmutableArray<string> WritableKeyPatterns => [.. _keys.Where(key => key.Writes).Select(key => key.Glob)];

    /// <summary>The patterns of the user's channels, without ACL prefixes.</summary>
    public ImmutableArray<string> ChannelPatterns { get; }

    /// <summary>The rules for the user's keys and channels.</summary>
    internal IEnumerable<string> PatternRules => [.. _keys.Select(key => key.KeyRule), .. ChannelPatterns.Select(channel => $"&{channel}")];

    /// <summary>Formats the rules in the order in which Redis applies them.</summary>
    public override string ToString() => string.Join(' ', [.. PatternRules, .. _commands]);

    /// <summary>Returns whether the user may run a command on its own keys and channels.</summary>
    public bool Allows(string command)
    {
        var lastMatch = _commands.LastOrDefault(rule => Matches(rule, command));
        return lastMatch is not null && lastMatch[0] == '+';
    }

    /// <summary>Returns the rules that revoke these commands.</summary>
    internal static IEnumerable<string> Disabled(ImmutableArray<string> commands) => commands.Select(c => $"-{c}");

    /// <summary>Returns a user's command rules with the presets' rules in place of their names.</summary>
    internal static IEnumerable<string> Expand(ImmutableArray<string> rules) => rules.SelectMany((rule, i) => Expand(rule, rules[(i + 1)..]));

    // A later rule overrides an earlier one: categories are granted, unsafe commands are revoked, and then single commands apply.
    internal static ImmutableArray<string> Arrange(
        IEnumerable<string> categories, IEnumerable<string> commands, ImmutableArray<string> disabledCommands) =>
    [
        "+@connection",
        "+@transaction",
        .. categories,
        .. OperatorCategories.Select(c => $"-@{c}"),
        "-function", // the other shared script commands are revoked with `script`, on the next line
        .. s_explicitOnly.Select(c => $"-{c}"),
        .. ClientHandshakeCommands.Select(c => $"+{c}"),
        .. commands,
        .. Disabled(disabledCommands),
    ];

    private static ImmutableArray<AclPattern> Simplify(ImmutableArray<AclPattern> patterns) =>
        patterns.Contains(AclPattern.Everything) ? [AclPattern.Everything] : patterns;

    // Single commands are applied after categories, so a preset's commands would survive a later `-@category` unless they are left out here.
    private static IEnumerable<string> Expand(string rule, ImmutableArray<string> laterRules)
    {
        if (!Presets.TryGetValue(rule, out var preset))
            return [rule];
        var revoked = laterRules.Where(later => later.StartsWith("-@", StringComparison.Ordinal)).ToList();
        return preset.Split(' ').Where(grant => IsCategory(grant) || !revoked.Exists(category => Matches(category, grant[1..])));
    }

    internal static bool Matches(string rule, string command) =>
        IsCategory(rule) ? AclCatalog.IsIn(command, rule[2..]) : AclCatalog.IsWithin(command, rule[1..]);

    internal static bool IsCategory(string rule) => rule[1] == '@';
}
