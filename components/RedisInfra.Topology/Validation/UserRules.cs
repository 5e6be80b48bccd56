using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>What stands against applications' users, and against commands that none of them shall have.</summary>
internal static partial class UserRules
{
    // What clients do when they connect, and what the verification does as an application.
    private static readonly string[] s_needed =
        [.. AclRules.Asked, "auth", "hello", "ping", "echo", "select", "client|id", "client|setname", "command", "readonly", "get", "set", "del", "subscribe"];

    public static IEnumerable<SettingError> Validate(AuthSettings auth) =>
    [
        .. auth.Users.SelectMany(user => User($"auth.users.{user.Key}", user.Key, user.Value)),
        .. auth.DisabledCommands.SelectMany((command, i) => Disabled($"auth.disabledCommands[{i}]", command)),
        .. auth.Enabled ? [] : WithoutPasswords(auth),
    ];

    private static IEnumerable<SettingError> WithoutPasswords(AuthSettings auth)
    {
        if (!auth.Users.IsEmpty)
            yield return new("auth.users", string.Join(", ", auth.Users.Keys), "nobody is told from others without passwords: write `enabled: true`, or leave them out") { Code = "needs-auth" };
        if (!auth.DisabledCommands.IsEmpty)
            yield return new("auth.disabledCommands", string.Join(", ", auth.DisabledCommands), "nothing is forbidden without passwords: write `enabled: true`, or leave it out") { Code = "needs-auth" };
    }

    private static IEnumerable<SettingError> User(string path, string name, UserSettings user)
    {
        if (!NamePattern().IsMatch(name))
            yield return new(path, name, "a user's name must be 1 to 40 lower-case letters, digits and hyphens, starting with a letter") { Code = "invalid-name" };
        if (AclUsers.Own.Contains(name, StringComparer.Ordinal))
            yield return new(path, name, $"is a user that every deployment has, as have {string.Join(", ", AclUsers.Own)}: choose another name") { Code = "reserved-name" };
        if (user.Keys.IsEmpty && user.Channels.IsEmpty)
        {
            yield return new($"{path}.keys", Found: null,
                $"is missing, and no key is anybody's without it: write patterns such as `[\"{name}:*\"]`, `[\"*\"]` for all keys, or `channels` for an application without keys")
            { Code = "missing" };
        }

        foreach (var error in Patterns($"{path}.keys", user.Keys).Concat(Patterns($"{path}.channels", user.Channels)))
            yield return error;
        if (user.Commands.IsEmpty)
            yield return new($"{path}.commands", "[]", $"allows nothing: leave it out to get `readwrite`, or write {Words}");
        foreach (var error in user.Commands.SelectMany((rule, i) => Command($"{path}.commands[{i}]", rule)))
            yield return error;
    }

    private static string Words => $"{string.Join(", ", AclRules.Presets.Keys)} or rules such as `+@hash`, `+getdel`, `-hscan`";

    // The ACL file separates by blanks, redis-cli takes quotes and backslashes for its own, and brackets would hide what else a pattern matches.
    private static IEnumerable<SettingError> Patterns(string path, IEnumerable<string> patterns) =>
        from pattern in patterns.Select((text, i) => (Text: text, Path: $"{path}[{i}]"))
        where !KeyPattern().IsMatch(pattern.Text)
        select new SettingError(pattern.Path, pattern.Text,
            "must be 1 to 200 printable ASCII characters without blanks, quotes, backslashes and brackets; `*` is any text, `?` any character: "
            + "write a pattern more instead of a class such as `[ab]`")
        { Code = "invalid-pattern" };

    private static IEnumerable<SettingError> Command(string path, string rule)
    {
        if (AclRules.Presets.ContainsKey(rule))
            yield break;
        if (!RulePattern().IsMatch(rule))
            yield return new(path, rule, $"must be {Words}") { Code = "invalid-acl-rule" };
        else if (rule[1] == '@' && !AclCatalog.Categories.Contains(rule[2..]))
            yield return new(path, rule, $"names no category of Redis 7.0; there are {string.Join(", ", AclCatalog.Categories)}") { Code = "unknown-acl-category" };
        else if (rule[1] != '@' && !AclCatalog.Knows(rule[1..]))
            yield return new(path, rule, "names no command of Redis 7.0, the least that nodes run; what later ones add comes with its category, such as `+@hash`") { Code = "unknown-redis-command" };
        else if (rule[0] == '+' && IsOfOperator(rule[1..]))
            yield return new(path, rule, "is the operator's alone: it would change or show what isn't the application's; leave it out") { Code = "operator-command" };
    }

    private static bool IsOfOperator(string name) => name[0] == '@'
        ? AclRules.OfOperator.Contains(name[1..], StringComparer.Ordinal)
        : AclCatalog.Family(name).Any(command => !AclRules.Lendable.Contains(command)
            && (AclRules.OfOperator.Any(category => AclCatalog.IsIn(command, category))
                || AclRules.Shared.Any(shared => AclCatalog.IsWithin(command, shared))));

    private static IEnumerable<SettingError> Disabled(string path, string command)
    {
        if (!AclCatalog.Knows(command))
            yield return new(path, command, "names no command of Redis 7.0, the least that nodes run: write one in lower case, such as `eval` or `script|load`") { Code = "unknown-redis-command" };
        else if (s_needed.Any(needed => AclCatalog.IsWithin(needed, command) || AclCatalog.IsWithin(command, needed)))
            yield return new(path, command, "is needed to connect, to find nodes or to look after them: leave it out") { Code = "required-command" };
    }

    [GeneratedRegex(@"^[a-z]([a-z0-9-]{0,38}[a-z0-9])?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NamePattern();

    [GeneratedRegex("""^[!-~-[\[\]'"\\]]{1,200}\z""", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex KeyPattern();

    [GeneratedRegex(@"^[+-]@?[a-z_|-]+\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex RulePattern();
}
