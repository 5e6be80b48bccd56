using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace RedisInfra.Topology;

/// <summary>
/// The built-in and application users of a deployment's nodes. Each user has the least privilege it needs, granted through ACL categories instead of
/// renamed commands.
/// </summary>
internal static class AclUsers
{
    /// <summary>The default user, for clients that send a password without a user name.</summary>
    public const string Application = "default";

    /// <summary>The user for the node scripts and verification.</summary>
    public const string Operator = "operator";

    /// <summary>The user for replicas and sentinels.</summary>
    public const string Replication = "replication";

    /// <summary>The user for the metrics exporter.</summary>
    public const string Monitor = "monitor";

    // The last rules allow commands from the dangerous category that clients need, mostly when they connect.
    private const string ApplicationRules = "~* &* +@all -@admin -@dangerous +info +role +client|list +sort +sort_ro";

    // From the list in Redis' documentation of Sentinel, plus PSYNC and REPLCONF for replicas.
    private const string ReplicationRules =
        "&__sentinel__:hello +psync +replconf +ping +info +role +multi +exec +slaveof +replicaof +config|rewrite "
        + "+publish +subscribe +client|setname +client|kill +script|kill";

    // The monitor user may not run SLOWLOG GET or CONFIG GET, because they would reveal keys and passwords.
    private const string MonitorRules =
        "+ping +info +client|setname +slowlog|len +latency|latest +latency|histogram +cluster|info";

    internal const string SentinelApplicationRules =
        "&* +@connection -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +role +info +command "
        + "+sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves "
        + "+sentinel|sentinels +sentinel|ckquorum +sentinel|myid";

    private const string SentinelPeerRules =
        "&__sentinel__:hello +ping +info +publish +subscribe +client|setname +sentinel|is-master-down-by-addr";

    private const string SentinelMonitorRules =
        "+ping +info +client|setname +sentinel|masters +sentinel|sentinels +sentinel|slaves +sentinel|replicas "
        + "+sentinel|ckquorum";

    /// <summary>The built-in users. The monitor user exists only if monitoring is enabled.</summary>
    public static ImmutableArray<string> Own { get; } = [Application, Operator, Replication, Monitor];

    /// <summary>The text of a node's <c>users.acl</c>: password hashes, no passwords.</summary>
    /// <param name="kind">Data nodes and sentinels give the same users different rights.</param>
    /// <param name="passwords">Each user's passwords, with the active password first.</param>
    /// <param name="auth">The applications' users and the disabled commands.</param>
    public static string Render(NodeKind kind, IReadOnlyDictionary<string, ImmutableArray<string>> passwords, AuthSettings auth) => string.Concat(
        from user in Own.Concat(auth.Users.Keys)
        where passwords.ContainsKey(user)
        select $"user {user} reset on {Hashes(passwords[user])} {RulesOf(user, kind, auth)}\n");

    /// <summary>Returns the passwords' hashes in Redis ACL syntax.</summary>
    /// <param name="passwords">The active password, followed by other passwords or by their hashes in that syntax.</param>
    public static string Hashes(ImmutableArray<string> passwords) =>
        string.Join(' ', passwords.Select((text, index) => index > 0 && IsHash(text) ? text : $"#{Hash(text)}"));

    /// <summary>Returns one <c>USER RULES</c> line per built-in user, for platforms whose nodes add the passwords themselves.</summary>
    public static string OwnRules(NodeKind kind, bool monitored, AuthSettings auth) =>
        Rules(Own.Where(user => monitored || user != Monitor), kind, auth);

    /// <summary>Returns one <c>USER RULES</c> line per application user.</summary>
    public static string ApplicationsRules(NodeKind kind, AuthSettings auth) => Rules(auth.Users.Keys, kind, auth);

    /// <summary>Returns a user's name as it can be part of a Secret's key or a resource's name. users.sh has the same rule.</summary>
    internal static string FileNameOf(string user) => string.Concat(user.Select(c => c is '@' or ':' or '+' ? '_' : c));

    /// <summary>Returns whether a command can be in an AOF although the default user may never run it.</summary>
    internal static bool IsDeniedWrite(string command) => AclCatalog.IsIn(command, "write") && IsDenied(command);

    /// <summary>Returns whether the default user lacks a command of the catalog, unless <c>auth.defaultCommands</c> grants it.</summary>
    internal static bool IsDenied(string command) => AclRules.OperatorCategories.Any(category => AclCatalog.IsIn(command, category))
        && !ApplicationRules.Split(' ').Contains($"+{command}", StringComparer.Ordinal);

    private static string Rules(IEnumerable<string> users, NodeKind kind, AuthSettings auth) =>
        string.Concat(users.Select(user => $"{user} {RulesOf(user, kind, auth)}\n"));

    internal static string RulesOf(string user, NodeKind kind, AuthSettings auth) => (user, kind) switch
    {
        // The user has every category already. Granting one again would add its administrative and dangerous commands.
        (Application, NodeKind.Data) => string.Join(' ',
            [ApplicationRules, .. auth.DefaultGrants.Where(rule => rule is not ['+', '@', ..]), .. AclRules.Disabled(auth.DisabledCommands)]),
        (_, NodeKind.Data) when auth.Users.TryGetValue(user, out var application) =>
            new AclRules(application, auth.DisabledCommands).ToString(),
        // The rule `nopass` also drops the hashes before it.
        (Application, NodeKind.Sentinel) when auth.AnonymousDiscovery => $"nopass {SentinelApplicationRules}",
        // On a sentinel, all application users have the same rules for discovering the primary. Sentinels have no keys, and no commands such as EVAL to disable.
        (_, NodeKind.Sentinel) when auth.Users.ContainsKey(user) => SentinelApplicationRules,
        _ => BuiltInRulesOf(user, kind),
    };

    private static string BuiltInRulesOf(string user, NodeKind kind) => (user, kind) switch
    {
        (Operator, _) => "~* &* +@all",
        (Application, _) => SentinelApplicationRules,
        (Replication, NodeKind.Data) => ReplicationRules,
        (Replication, _) => SentinelPeerRules,
        (_, NodeKind.Data) => MonitorRules,
        _ => SentinelMonitorRules,
    };

    private static bool IsHash(string text) => text is ['#', .. { Length: 64 } digits] && digits.All(char.IsAsciiHexDigitLower);

    private static string Hash(string password) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(password)));
}
