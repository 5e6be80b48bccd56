using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>Lists the commands that each user loses or gains in the planned deployment, and the lost ones that are in use.</summary>
internal sealed class CommandDifferences(ServerProfile profile, AuthSettings auth, AdoptedSettings settings)
{
    private const string Statistic = "cmdstat_";
    private const string DeniedCode = "commands-denied";

    /// <summary>The commands that replicas, sentinels, the tools that form a cluster and an earlier <c>init</c> send.</summary>
    private static readonly string[] s_ofTools =
        ["psync", "sync", "replconf", "replicaof", "slaveof", "config|rewrite", "cluster", "acl|list"];

    /// <summary>The source's dangerous commands that are newer than the catalog, or belong to a module.</summary>
    private readonly List<string> _uncatalogued =
        [.. profile.DangerousCommands.Select(command => command.ToLowerInvariant()).Where(command => !AclCatalog.Knows(command))];

    private readonly List<string> _used =
        [.. profile.Primaries.SelectMany(CommandsUsedIn).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    public void List()
    {
        var users = SourceUser.AllOf(profile).DefaultIfEmpty(new(AclUsers.Application, ["on", "+@all"], HasSelectors: false));
        foreach (var user in users.Where(user => user.Has("on")))
        {
            if (user.Name == AclUsers.Application)
                ListForDefault(user);
            else if (auth.Users.TryGetValue(user.Name, out var planned))
                ListFor(user, planned);
        }

        if (_used.Count == 0)
            settings.Warn("auth.defaultCommands: the source hides its command statistics, so it is unknown which commands are in use");
    }

    private static IEnumerable<string> CommandsUsedIn(InfoReply info)
    {
        long Count(string command, string counter = "calls") => InfoReply.ParseNested(info[Statistic + command]).Number(counter) ?? 0;

        // Each earlier `init` has sent one CONFIG GET, one ACL LIST and one ACL CAT. Redis 6 counts subcommands under their command.
        long OwnCalls(string command) => command switch
        {
            "config|get" => Count("acl|list") + Count("acl|list", "rejected_calls"),
            "config" => Count("acl") / 2,
            _ => 0,
        };

        return
            from name in info.Names
            where name.StartsWith(Statistic, StringComparison.Ordinal)
            let command = name[Statistic.Length..]
            where Count(command) > OwnCalls(command) && !Array.Exists(s_ofTools, family => AclCatalog.IsWithin(command, family))
            select command.ToLowerInvariant();
    }

    /// <summary>Joins the commands, with each family's subcommands in parentheses unless all of them are meant.</summary>
    private static string Join(IEnumerable<string> commands)
    {
        static string Describe(IGrouping<string, string> family)
        {
            var isWhole = SourceUser.Commands
                .Where(command => AclCatalog.IsWithin(command, family.Key))
                .All(command => family.Contains(command, StringComparer.Ordinal));
            return isWhole ? family.Key : $"{family.Key} ({string.Join(' ', family.Select(command => command.Split('|')[^1]))})";
        }

        var families = commands.Order(StringComparer.Ordinal).GroupBy(command => command.Split('|')[0], StringComparer.Ordinal);
        return string.Join(", ", families.Select(Describe));
    }

    private static bool IsGrantable(string command) =>
        AclRules.GrantableCommands.Contains(command, StringComparer.Ordinal) || ModuleAclRules.IsOfModule($"+{command}");

    private List<string> LostBy(SourceUser user, Func<string, bool> isDenied, IEnumerable<string> grants) =>
    [
        .. SourceUser.Commands.Where(command => user.Allows(command) && isDenied(command)),
        .. _uncatalogued.Where(command => user.AllowsDangerous(command) && !grants.Contains($"+{command}", StringComparer.Ordinal)),
    ];

    private List<string> UsedAmong(List<string> lost) =>
        _used.FindAll(command => lost.Contains(command is "config" ? "config|get" : command, StringComparer.Ordinal));

    private void ListFor(SourceUser user, UserSettings planned)
    {
        var path = $"auth.users.{user.Name}";
        var rules = new AclRules(planned, auth.DisabledCommands);
        var lost = LostBy(user, command => !rules.Allows(command), planned.Commands);
        var gained = SourceUser.Commands.Where(command => rules.Allows(command) && !user.Allows(command)).ToList();
        if (lost.Count > 0)
            settings.Warn($"{path}: loses {Join(lost)}");
        if (UsedAmong(lost) is { Count: > 0 } used)
            settings.Warn($"{path}: the source's clients have run commands that this user loses: {string.Join(", ", used)}", DeniedCode);
        if (gained.Count > 0)
            settings.Warn($"{path}: gains {Join(gained)}");
    }

    private void ListForDefault(SourceUser user)
    {
        var lost = LostBy(user, AclUsers.IsDenied, auth.DefaultGrants);
        if (lost.Count > 0)
            settings.Warn($"auth.defaultCommands: the user default loses {Join(lost)}");

        var denied = UsedAmong(lost).ToLookup(IsGrantable);
        const string Prefix = "the source's clients have run commands that the user default is denied";
        if (denied[true].Any())
        {
            var grants = string.Join(", ", denied[true].Select(command => $"+{command}"));
            var remedy = $"If applications need them, set `auth.defaultCommands: [{grants}]`";
            settings.Warn($"{Prefix}: {string.Join(", ", denied[true])}. {remedy}", DeniedCode);
        }

        if (denied[false].Any())
            settings.Warn($"{Prefix}, and that only the user operator may run: {string.Join(", ", denied[false])}", DeniedCode);
    }
}
