using System.Text.RegularExpressions;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>A command that tests a user's ACL on a node, and whether the plan allows it.</summary>
/// <param name="Words">The command. It is harmless even if allowed, because it names something that does not exist or has an invalid argument.</param>
internal sealed record PermissionProbe(bool Allowed, params string[] Words)
{
    private const string Discovery = "GET-MASTER-ADDR-BY-NAME";

    public override string ToString() => string.Join(' ', Words);

    /// <summary>Lists the commands to test for a user on one kind of node.</summary>
    /// <param name="master">The name by which sentinels know the primary.</param>
    /// <param name="mark">A unique string that occurs in no real key.</param>
    public static IEnumerable<PermissionProbe> Of(NodeKind kind, RunningUser user, string? master, string mark)
    {
        if (kind == NodeKind.Sentinel)
        {
            yield return new(Allowed: true, "SENTINEL", Discovery, master!);
            yield return new(Allowed: false, "SENTINEL", "SET", "redisinfra-probe", "quorum", "1");
            yield return new(Allowed: false, "SENTINEL", "RESET", "redisinfra-probe");
            yield break;
        }

        var rules = new AclRules(user.Settings, user.DisabledCommands);
        var (readable, writable) = (rules.ReadableKeyPatterns, rules.WritableKeyPatterns);
        foreach (var key in SampleNames([.. readable.Union(writable, StringComparer.Ordinal)], mark))
        {
            // EXISTS needs any matching pattern, DEL one that allows writes, and GET one that allows reads.
            yield return new(key.Matches && rules.Allows("exists"), "EXISTS", key.Name);
            yield return new(MatchesAny(key.Name, writable) && rules.Allows("del"), "DEL", key.Name);
            if (!readable.SequenceEqual(writable, StringComparer.Ordinal))
                yield return new(MatchesAny(key.Name, readable) && rules.Allows("get"), "GET", key.Name);
        }

        // PUBLISH is not tested, because a real subscriber could receive the message. All allowed channels share one SUBSCRIBE, because a
        // subscribed connection accepts few other commands.
        var channels = SampleNames(rules.ChannelPatterns, mark);
        if (!user.Settings.Channels.IsEmpty)
            yield return new(rules.Allows("subscribe"), ["SUBSCRIBE", .. channels.Where(c => c.Matches).Select(c => c.Name)]);
        foreach (var channel in channels.Where(c => !c.Matches))
            yield return new(Allowed: false, "SUBSCRIBE", channel.Name);

        yield return new(Allowed: false, "CONFIG", "SET", "redisinfra-probe", "1");
        yield return new(Allowed: false, "REPLICAOF", "redisinfra-probe", "nowhere");
    }

    /// <summary>Returns a key that does not exist and that the user may set, or null if there is none.</summary>
    public static string? NewKeyOf(RunningUser user, string mark)
    {
        var rules = new AclRules(user.Settings, user.DisabledCommands);
        var pattern = rules.WritableKeyPatterns.FirstOrDefault(each => each.Contains('*', StringComparison.Ordinal));
        return pattern is not null && rules.Allows("set") ? MatchingName(pattern, mark) : null;
    }

    /// <summary>Returns whether the plan lets the user read a key with <c>GET</c>.</summary>
    public static bool MayGet(RunningUser user, string key)
    {
        var rules = new AclRules(user.Settings, user.DisabledCommands);
        return MatchesAny(key, rules.ReadableKeyPatterns) && rules.Allows("get");
    }

    /// <summary>Returns one matching name per pattern, and one name that matches no pattern unless a pattern matches everything.</summary>
    private static List<(string Name, bool Matches)> SampleNames(IReadOnlyCollection<string> patterns, string mark)
    {
        var samples = patterns.Select(pattern => (Name: MatchingName(pattern, mark), Matches: true)).ToList();
        var matchesEverything = patterns.Any(pattern => pattern.All(c => c == '*'));
        if (!matchesEverything)
            samples.Add((NonMatchingName(patterns, mark), false));
        return samples;
    }

    private static string MatchingName(string pattern, string mark) => pattern.Replace("*", mark, StringComparison.Ordinal).Replace('?', 'x');

    // Tries several candidate names. Any pattern other than stars alone requires a certain character or length, so one candidate should not match.
    private static string NonMatchingName(IEnumerable<string> patterns, string mark)
    {
        string[] candidates = [$"redisinfra:{mark}", $"{mark}:redisinfra", $"x{mark}y", ""];
        return candidates.First(name => !MatchesAny(name, patterns));
    }

    private static bool MatchesAny(string name, IEnumerable<string> patterns) => patterns.Any(pattern => MatchesPattern(name, pattern));

    /// <summary>Matches a name against a Redis glob pattern: <c>*</c> is any text and <c>?</c> is any character.</summary>
    private static bool MatchesPattern(string name, string pattern)
    {
        var expression = Regex.Escape(pattern)
            .Replace("\\*", ".*", StringComparison.Ordinal)
            .Replace("\\?", ".", StringComparison.Ordinal);
        return new Regex($"^{expression}\\z", RegexOptions.NonBacktracking | RegexOptions.Singleline).IsMatch(name);
    }
}
