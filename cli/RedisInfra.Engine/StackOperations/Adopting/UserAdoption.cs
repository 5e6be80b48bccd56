using System.Text.Json.Nodes;
using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Carries over a running server's ACL users.</summary>
internal sealed class UserAdoption(ServerProfile profile, AdoptedSettings settings)
{
    public void Add()
    {
        if (profile.Users is null && profile.Info["redis_version"] is not ['3' or '4' or '5', '.', ..])
            settings.Warn("auth.users: the source denies ACL LIST, so its users are unknown. Add those that your applications log in as");
        foreach (var user in SourceUser.AllOf(profile))
        {
            if (user.Name == AclUsers.Application)
                CheckDefaultUser(user);
            else
                AddUser(user);
            if (user.Has("on"))
                CheckPasswords(user);
        }

        settings.Warn("auth.password: passwords are not copied, so each user gets a new one. To keep a password, use `redisinfra config set` with --secret");
    }

    private static bool Covers(string rule, string command) => AclCatalog.Knows(command) && AclRules.Matches(rule, command);

    private static JsonArray ListOf(IEnumerable<string> texts) => [.. texts.Select(text => (JsonNode?)text)];

    /// <summary>Returns rules that mean the same in a deployment, which applies all categories before the single commands.</summary>
    private static List<string> CommandsOf(SourceUser user)
    {
        var rules = user.CommandRules;
        bool IsOverridden(string rule, int index) => !AclRules.IsCategory(rule)
            && rules.Skip(index + 1).Any(later => AclRules.IsCategory(later) && Covers(later, rule[1..]));

        // Validation refuses the grant of a whole family, such as `+client`, if one of its subcommands is reserved.
        static bool IsPartlyReserved(string rule) =>
            rule is ['+', .. var family] && AclCatalog.Family(family).Skip(1).Any(UserRules.IsOperatorCommand);

        var kept = rules
            .Where((rule, index) => !IsOverridden(rule, index) && !IsPartlyReserved(rule))
            .SkipWhile(rule => rule is "-@all")
            .ToList();
        var deployed = new AclRules(new() { Commands = [.. kept] }, disabledCommands: []);
        var grantedByName =
            from command in SourceUser.Commands
            where user.Allows(command) && !deployed.Allows(command) && !UserRules.IsOperatorCommand(command)
            select $"+{command}";
        return [.. kept, .. grantedByName];
    }

    // Redis 6.0 has no rules for channels, and allows them all.
    private List<string> ChannelsOf(SourceUser user) => profile.Info["redis_version"].StartsWith("6.0.", StringComparison.Ordinal)
        ? ["*"]
        : [.. user.Rules.Where(rule => rule is ['&', ..]).Select(rule => rule[1..])];

    private void CheckDefaultUser(SourceUser user)
    {
        var isUnrestricted = user.Has("on") && user.Has("~*") && user.CommandRules is ["+@all"] && ChannelsOf(user) is ["*"];
        if (!isUnrestricted)
            settings.Warn("auth: the source restricts or disables its default user, but the deployment's may use all keys. See `auth.disabledCommands`");
    }

    private void CheckPasswords(SourceUser user)
    {
        var passwords = user.Rules.Count(rule => rule is ['#', ..]);
        if (user.Has("nopass"))
            settings.Warn($"auth: the user {user.Name} needs no password in the source, but the deployment's clients need one");
        else if (passwords > 1)
            settings.Warn($"auth: the user {user.Name} has {passwords} passwords in the source, but you can keep only one");
    }

    private void AddUser(SourceUser user)
    {
        var path = $"auth.users.{user.Name}";
        if (user.Has("off"))
        {
            settings.Warn($"{path}: is left out, because the source has disabled this user");
            return;
        }

        if (user.HasSelectors)
            settings.Warn($"{path}: its selectors, the rules in parentheses, are left out. Add what they allow to its keys and commands");

        var adopted = settings.GroupAt("auth", "users", user.Name);
        adopted["keys"] = ListOf(user.Rules.Where(rule => rule is ['~' or '%', ..]));
        if (ChannelsOf(user) is { Count: > 0 } channels)
            adopted["channels"] = ListOf(channels);
        adopted["commands"] = ListOf(CommandsOf(user));
    }
}
