using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>One line of a source's <c>ACL LIST</c>.</summary>
/// <param name="Rules">The rules without the selectors.</param>
internal sealed record SourceUser(string Name, List<string> Rules, bool HasSelectors)
{
    /// <summary>The commands of the catalog, without help texts and without those that only hold subcommands.</summary>
    public static IReadOnlyList<string> Commands { get; } =
    [
        .. AclCatalog.Commands
            .Where(command => !AclCatalog.Knows($"{command}|help"))
            .Where(command => !command.EndsWith("|help", StringComparison.Ordinal)),
    ];

    public List<string> CommandRules { get; } = Rules.FindAll(rule => rule is ['+' or '-', _, ..]);

    public static IEnumerable<SourceUser> AllOf(ServerProfile profile) =>
        from line in profile.Users ?? []
        let words = line.Split(' ')
        let rules = words.Skip(2).TakeWhile(word => !word.StartsWith('(')).ToList()
        select new SourceUser(words[1], rules, HasSelectors: rules.Count < words.Length - 2);

    public bool Has(string rule) => Rules.Contains(rule, StringComparer.Ordinal);

    /// <param name="command">A command of the catalog.</param>
    public bool Allows(string command) => CommandRules.FindLast(rule => AclRules.Matches(rule, command)) is ['+', ..];

    /// <summary>Returns whether the rules allow a dangerous command whose other categories are unknown.</summary>
    public bool AllowsDangerous(string command) =>
        CommandRules.FindLast(rule => rule[1..] is "@all" or "@dangerous" || AclCatalog.IsWithin(command, rule[1..])) is ['+', ..];
}
