using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>A user, as an update has left it on the data nodes.</summary>
/// <param name="Passwords">Null if an existing Secret holds the password.</param>
internal sealed record DeployedUser(AcceptedPasswords? Passwords, ImmutableArray<string> Rules)
{
    /// <summary>Reads lines that each have a user's name, followed by hashes, ACL rules or both.</summary>
    public static ImmutableSortedDictionary<string, DeployedUser> ParseAll(string text)
    {
        var users =
            from line in text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            let words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            where words is [[not '!', ..], ..]
            select (Name: words[0], Words: words[1..]);
        return users.GroupBy(line => line.Name, line => line.Words, StringComparer.Ordinal).ToImmutableSortedDictionary(
            lines => lines.Key, lines => Of([.. lines.SelectMany(words => words)]), StringComparer.Ordinal);
    }

    /// <summary>Returns the users, and the teams' limits, as <see cref="ParseAll"/> reads them.</summary>
    /// <param name="accepted">The passwords by user. A user of an existing Secret has none.</param>
    public static string FormatAll(AuthSettings auth, IReadOnlyDictionary<string, ImmutableArray<string>> accepted) =>
        string.Concat(
            from user in auth.ApplicationUsers.Union(accepted.Keys, StringComparer.Ordinal)
            let hashes = AclUsers.Hashes(accepted.GetValueOrDefault(user, []))
            select $"{user} {hashes} {(IsOfApplication(user) ? AclUsers.RulesOf(user, NodeKind.Data, auth) : "")}\n")
        + string.Concat(auth.Teams.Select(team => $"{TeamLimits.AllUsersOf(team.Key)} {LimitsOf(team.Value, auth)}\n"));

    /// <summary>Returns the rules of a user with everything that the team may get.</summary>
    public static string LimitsOf(TeamSettings team, AuthSettings auth) =>
        new AclRules(TeamLimits.AsUser(team), auth.DisabledCommands).ToString();

    /// <param name="words">Hashes and ACL rules.</param>
    public static DeployedUser Of(ImmutableArray<string> words)
    {
        var hashes = words.RemoveAll(word => word[0] != '#');
        return new(hashes.All(hash => PasswordEnd.Parse(hash) is not null) ? null : new(hashes), words.RemoveAll(word => word[0] == '#'));
    }

    public static bool IsOfApplication(string name) => name is not (AclUsers.Operator or AclUsers.Replication or AclUsers.Monitor);
}
