using System.Collections.Immutable;
using System.IO.Enumeration;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Compares two versions of one user's ACL rules and passwords.</summary>
internal static class LostRights
{
    public const string Closing = "Its connections are closed";

    private const string Reconnecting = "Open connections stay, but cannot log in again";

    /// <summary>Describes the password that was handed out and stops working. Returns null if there is none.</summary>
    public static string? OfPasswords(string user, AcceptedPasswords before, AcceptedPasswords after, DateTimeOffset now)
    {
        var isUnknown = after.Current == AcceptedPasswords.HashOf(SuppliedPassword.Unknown.Current);
        var condition = isUnknown ? ", if the password that is not known yet is a new one" : "";
        var working = before.Previous.Where(hash => !before.Ends.Any(end => end.Concerns(hash) && end.At <= now)).Prepend(before.Current);
        if (working.FirstOrDefault(hash => !after.Accepts(hash)) is not { } lost)
            return null;

        // users.sh has the same rule.
        var keepsConnections = !after.HasRevoked(lost) && (user == AclUsers.Application || before.Hashes.Any(after.Accepts));
        return $"loses its {(lost == before.Current ? "current" : "previous")} password{condition}. {(keepsConnections ? Reconnecting : Closing)}";
    }

    /// <summary>Describes the keys, channels and commands that only the earlier rules allow.</summary>
    public static IEnumerable<string> Between(ImmutableArray<string> before, ImmutableArray<string> after)
    {
        if (Keys(before, after).ToList() is [_, ..] keys)
            yield return $"loses the keys {AccessChangeText.List(keys)}, so commands on them fail";
        if (Channels(before, after).ToList() is [_, ..] channels)
            yield return $"loses the channels {AccessChangeText.List(channels)}, so their subscribers are disconnected";
        if (Commands(before, after).ToList() is [_, ..] commands)
            yield return $"loses the commands {AccessChangeText.List(commands)}";
    }

    private static IEnumerable<string> Keys(ImmutableArray<string> before, ImmutableArray<string> after)
    {
        static IEnumerable<AclPattern> Patterns(ImmutableArray<string> rules) =>
            rules.Where(rule => rule[0] is '~' or '%').Select(AclPattern.OfKeys);

        foreach (var pattern in Patterns(before))
        {
            var covering = Patterns(after).Where(other => Covers(other.Glob, pattern.Glob)).ToList();
            var losesReads = pattern.Reads && !covering.Exists(other => other.Reads);
            var losesWrites = pattern.Writes && !covering.Exists(other => other.Writes);
            if (covering.Count == 0)
                yield return pattern.Glob;
            else if (losesReads || losesWrites)
                yield return $"{pattern.Glob} for {(losesReads ? "reading" : "writing")}";
        }
    }

    // A `?` would match the other pattern's `*`, which stands for more than one character.
    private static bool Covers(string glob, string other) => glob.Contains('?', StringComparison.Ordinal)
        ? glob == other
        : FileSystemName.MatchesSimpleExpression(glob, other, ignoreCase: false);

    // PSUBSCRIBE needs its exact pattern in the rules, so a wider pattern does not replace it.
    private static IEnumerable<string> Channels(ImmutableArray<string> before, ImmutableArray<string> after) =>
        after.Contains("&*", StringComparer.Ordinal)
            ? []
            : before.Where(rule => rule[0] == '&').Except(after, StringComparer.Ordinal).Select(rule => rule[1..]);

    private static IEnumerable<string> Commands(ImmutableArray<string> before, ImmutableArray<string> after)
    {
        if (before.SequenceEqual(after, StringComparer.Ordinal))
            return [];
        var (earlier, later) = (CommandRules(before), CommandRules(after));
        var ofServer = AclCatalog.Commands.Where(command => Allows(earlier, command) && !Allows(later, command));

        // The catalog lacks the modules' commands and categories, so those are compared by name.
        var grants = earlier.Except(later, StringComparer.Ordinal).Where(rule => rule[0] == '+');
        var denials = later.Except(earlier, StringComparer.Ordinal).Where(rule => rule[0] == '-');
        return ofServer.Concat(grants.Concat(denials).Select(rule => rule[1..]).Where(IsOfModule));
    }

    private static List<string> CommandRules(ImmutableArray<string> rules) => [.. rules.Where(rule => rule is ['+' or '-', _, ..])];

    private static bool Allows(List<string> rules, string command) =>
        rules.FindLast(rule => AclRules.Matches(rule, command)) is ['+', ..];

    private static bool IsOfModule(string name) =>
        name is ['@', .. var category] ? !AclCatalog.Categories.Contains(category) : !AclCatalog.Knows(name);
}
