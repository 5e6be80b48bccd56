using System.Globalization;
using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>Validates <c>auth.teams</c>.</summary>
internal static partial class TeamRules
{
    /// <summary>The most users of all teams together. A pod keeps them in its home volume, which has 4 MiB.</summary>
    public const int MaxUsers = 200;

    public static IEnumerable<SettingError> Validate(AuthSettings auth)
    {
        if (!auth.Enabled && !auth.Teams.IsEmpty)
        {
            yield return CommonRules.Error(
                "auth.teams", string.Join(", ", auth.Teams.Keys),
                "users need authentication; set `enabled: true` under `auth`, or remove the teams",
                code: "needs-auth");
        }

        var users = auth.Teams.Values.Sum(team => (long)team.MaxUsers);
        if (auth.Teams.Count > 1 && users > MaxUsers)
        {
            yield return CommonRules.Error(
                "auth.teams", users.ToString(CultureInfo.InvariantCulture),
                $"all teams together may have at most {MaxUsers} users; lower their `maxUsers`",
                code: "invalid-value");
        }

        foreach (var error in auth.Teams.SelectMany(team => ValidateTeam(team.Key, team.Value, auth)))
            yield return error;
    }

    private static IEnumerable<SettingError> ValidateTeam(string name, TeamSettings team, AuthSettings auth)
    {
        var path = $"auth.teams.{name}";
        if (!NamePattern().IsMatch(name))
        {
            yield return CommonRules.Error(
                path, name,
                "a team's name must be 1 to 40 lower-case letters, digits and hyphens, starting with a letter and not ending with a hyphen",
                code: "invalid-name");
        }

        foreach (var user in AclUsers.Own.Concat(auth.Users.Keys).Where(user => TeamLimits.TeamOf(user) == name))
        {
            yield return CommonRules.Error(
                path, name,
                $"the team could replace the user {user}, because its users are named `{name}` and `{name}.*`; choose another name",
                code: "name-conflict");
        }

        foreach (var error in UserRules.ValidatePermissions(path, name, TeamLimits.AsUser(team)))
            yield return error;
        foreach (var (i, rule) in team.Commands.Index().Where(entry => ModuleAclRules.IsOfModule(entry.Item)))
        {
            yield return CommonRules.Error(
                $"{path}.commands[{i}]", rule,
                "a team cannot get a module's rule, because a node would not start if it lacked the module. Put that user in `auth.users`",
                code: "invalid-acl-rule");
        }
    }

    [GeneratedRegex(@"^[a-z]([a-z0-9-]{0,38}[a-z0-9])?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NamePattern();
}
