using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Says until when the replaced passwords keep working.</summary>
internal static class PreviousPasswords
{
    /// <param name="users">The lines of <see cref="RunningDeployment.Logins"/>, or of a server's ACL without their first word.</param>
    public static IEnumerable<string> Describe(string users, DateTimeOffset now) =>
        from same in users.Split('\n').Select(line => line.Split(' '))
            .SelectMany(words => words.Select(PasswordEnd.Parse).OfType<PasswordEnd>(), (words, end) => (User: UserOf(words), end.At))
            .Where(end => end.At > now)
            .OrderBy(end => end.At)
            .GroupBy(end => end.At.UtcDateTime.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture), end => end.User, StringComparer.Ordinal)
        let names = same.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).ToList()
        select $"the previous password of {(names.Count == 1 ? "user" : "users")} {AccessChangeText.List(names)} works until {same.Key} UTC. "
            + "Give the applications the new one before then [previous-password]";

    /// <summary>Asks the first data node that answers, because only the servers know the previous passwords of an existing Secret.</summary>
    public static async Task<IEnumerable<string>> ReadAsync(RunningDeployment running, IEnumerable<RunningNode> answering, TimeProvider time)
    {
        using var nodes = new RedisNodes(running, time);
        foreach (var node in running.OperatorPassword is null ? [] : answering)
        {
            try
            {
                return Describe(await PasswordRevocation.ListUsersAsync(nodes, node), time.GetUtcNow());
            }
            catch (RedisNodeException)
            {
                // The node's status says why it does not answer.
            }
        }

        return [];
    }

    private static string UserOf(string[] words) => words[0] == ExternalPassword.Start ? words[1] : words[0];
}
