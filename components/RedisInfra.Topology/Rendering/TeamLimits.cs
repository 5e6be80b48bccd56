using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>
/// The ACL words that a team may declare for its users. teams.sh enforces them in the pods. The team's program checks them too, so that
/// its preview can name a mistake.
/// </summary>
internal sealed partial class TeamLimits
{
    /// <summary>The most characters of a declaration. teams.sh has the same limit.</summary>
    public const int MaxDeclarationLength = 4096;

    private readonly string _name;
    private readonly TeamSettings _team;
    private readonly ImmutableArray<string> _revokedCategories;
    private readonly ImmutableArray<string> _revokedCommands;
    private readonly ImmutableArray<string> _patterns;
    private readonly ImmutableArray<string> _rules;

    public TeamLimits(string name, TeamSettings team)
    {
        (_name, _team) = (name, team);
        _revokedCategories = [.. team.Commands.Where(rule => rule is ['-', '@', ..])];
        _revokedCommands = [.. team.Commands.Where(rule => rule is ['-', not '@', ..])];
        _patterns =
        [
            .. team.Keys.Select(AclPattern.OfKeys).SelectMany(AccessWithin).Select(key => key.KeyRule),
            .. team.Channels.Select(channel => $"&{AclPattern.OfChannels(channel).Glob}"),
        ];
        _rules =
        [
            .. GrantableCommands().Select(command => $"+{command}"),
            .. GrantableCategories().Select(category => $"+@{category}"),
            .. AclCatalog.Categories.Select(category => $"-@{category}"),
        ];
    }

    /// <summary>Returns the team that may declare a user of this name, if there is such a team. teams.sh has the same rule.</summary>
    public static string TeamOf(string user) => user.Split('.')[0];

    /// <summary>Returns the name that stands for all users of a team in a preview. No user can have it.</summary>
    public static string AllUsersOf(string team) => $"{team}.*";

    /// <summary>Returns a user with everything that the team may get.</summary>
    public static UserSettings AsUser(TeamSettings team) =>
        new() { Keys = team.Keys, Channels = team.Channels, Commands = team.Commands };

    /// <summary>
    /// Returns the file for teams.sh. Its lines are the allowed patterns, the allowed command rules, and a user's rules with placeholders
    /// for the declared words.
    /// </summary>
    public string Render(NodeKind kind, ImmutableArray<string> disabledCommands)
    {
        var commands = AclRules.Arrange(["CATEGORIES", .. _revokedCategories], ["COMMANDS", .. _revokedCommands], disabledCommands);
        var template = kind == NodeKind.Data ? $"PATTERNS {string.Join(' ', commands)}" : AclUsers.SentinelApplicationRules;
        return $"{string.Join(' ', _patterns)}\n{string.Join(' ', _rules)}\n{template}\n";
    }

    /// <summary>Returns the words that declare a valid user's permissions.</summary>
    public IEnumerable<string> WordsOf(UserSettings user) =>
        [.. new AclRules(user, []).PatternRules, .. RulesOf(user.Commands)];

    /// <summary>Returns what is wrong with a user of the team, including everything that the pods would leave out.</summary>
    public IReadOnlyList<SettingError> Validate(string name, UserSettings user)
    {
        var path = $"users.{name}";
        List<SettingError> errors = [.. UserRules.ValidatePermissions(path, name, user)];
        if (errors.Count == 0)
            errors.AddRange(FindExcess(path, user));
        if (TeamOf(name) != _name || !NamePattern().IsMatch(name))
        {
            errors.Add(CommonRules.Error(
                path, name,
                $"a user of this team must be named `{_name}`, or `{_name}.` and up to 80 letters, digits, `_` and `-`",
                code: "invalid-name"));
        }

        return errors;
    }

    private static IEnumerable<AclPattern> AccessWithin(AclPattern key) =>
        key is { Reads: true, Writes: true } ? [key, key with { Writes = false }, key with { Reads = false }] : [key];

    private static IEnumerable<string> AllowedBy(IEnumerable<string> rules) =>
        AclCatalog.Commands.Where(new AclRules(new() { Commands = [.. rules] }, []).Allows);

    // These are in neither `@read` nor `@write`. They must not keep a team with both from getting `@stream`.
    private static bool IsHelp(string command) => command.EndsWith("|help", StringComparison.Ordinal);

    private static string ContainerOf(string command) => command.Split('|')[0];

    private IEnumerable<SettingError> FindExcess(string path, UserSettings user)
    {
        SettingError Excess(string setting, string found, ImmutableArray<string> allowed) => CommonRules.Error(
            $"{path}.{setting}", found,
            $"is not within what the team may get ({(allowed.IsEmpty ? "none" : string.Join(", ", allowed))}). "
            + $"Remove it, or ask the deployment's owner to change `auth.teams.{_name}.{setting}`",
            code: "team-limit-exceeded");

        foreach (var keys in user.Keys.Where(keys => !AllowsPattern(AclPattern.OfKeys(keys).KeyRule)))
            yield return Excess("keys", keys, _team.Keys);
        foreach (var channels in user.Channels.Where(channels => !AllowsPattern($"&{AclPattern.OfChannels(channels).Glob}")))
            yield return Excess("channels", channels, _team.Channels);
        foreach (var (i, entry) in user.Commands.Index())
        {
            var laterRevocations = user.Commands.Skip(i + 1).Where(rule => rule is ['-', '@', ..]);
            var isRevoked = entry is ['+', not '@', ..] && _revokedCommands.Any(rule => AclRules.Matches(rule, entry[1..]));
            if (isRevoked || ModuleAclRules.IsOfModule(entry) || !RulesOf([entry, .. laterRevocations]).All(AllowsRule))
                yield return Excess("commands", entry, _team.Commands);
        }
    }

    private bool AllowsPattern(string word) => _patterns.Any(
        limit => word == limit || (limit is [.. var start, '*'] && word.Length > start.Length && word.StartsWith(start, StringComparison.Ordinal)));

    private bool AllowsRule(string word) =>
        _rules.Contains(word, StringComparer.Ordinal) || _rules.Contains($"+{word[1..]}", StringComparer.Ordinal);

    // The pods add the team's own revocations, and a command that no user of the team can have needs none.
    private IEnumerable<string> RulesOf(ImmutableArray<string> commands) => AclRules.Expand([.. commands, .. _revokedCategories])
        .Where(rule => !_revokedCategories.Concat(_revokedCommands).Contains(rule, StringComparer.Ordinal))
        .Where(rule => rule is not ['-', not '@', ..] || AclCatalog.Family(rule[1..]).Any(command => AllowsRule($"+{command}")));

    // A container such as `xinfo` stands for all its subcommands.
    private IEnumerable<string> GrantableCommands()
    {
        var allowed = AllowedBy(_team.Commands.Where(rule => rule is not ['-', not '@', ..])).ToHashSet(StringComparer.Ordinal);
        var subcommands = AclCatalog.Commands
            .Where(command => command.Contains('|') && !IsHelp(command))
            .ToLookup(ContainerOf, StringComparer.Ordinal);
        return AclCatalog.Commands.Where(command => subcommands[command].DefaultIfEmpty(command).All(allowed.Contains));
    }

    private IEnumerable<string> GrantableCategories()
    {
        var allowed = AllowedBy(_team.Commands.Where(rule => rule[0] != '-')).ToHashSet(StringComparer.Ordinal);
        return AclCatalog.Categories.Except(AclRules.OperatorCategories, StringComparer.Ordinal)
            .Where(category => allowed.IsSupersetOf(AllowedBy([$"+@{category}"]).Where(command => !IsHelp(command))));
    }

    [GeneratedRegex(@"^[^.]+(\.[A-Za-z0-9_-]{1,80})?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NamePattern();
}
