using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Describes an <see cref="AccessChange"/> for the preview.</summary>
internal static class AccessChangeText
{
    private const int MaxListed = 6;

    /// <summary>Names the users who are cut off. Returns null if there are none.</summary>
    public static string? Summarize(AccessChange change)
    {
        if (change.Lockouts.IsEmpty)
            return null;
        if (change.Lockouts is [{ UsesTls: not null } ofTransport])
            return $"{ofTransport.Subject} can be cut off [clients-cut-off]";
        var users = change.Lockouts.Select(lockout => lockout.User).Distinct(StringComparer.Ordinal).ToList();
        var whose = users.Contains(null) ? "any user" : $"{(users.Count == 1 ? "user" : "users")} {List(users!)}";
        return $"of {whose} can be cut off [clients-cut-off]";
    }

    /// <summary>Returns the causes by user, with the applications that are connected as that user.</summary>
    public static IEnumerable<(string Name, string Fact)> Facts(AccessChange change)
    {
        foreach (var ofUser in change.Lockouts.GroupBy(lockout => lockout.Subject, StringComparer.Ordinal))
        {
            var name = ofUser.Key;
            foreach (var lockout in ofUser)
                yield return (name, lockout.Cause);
            yield return (name, DescribeConnections(change.Connected, ofUser.First().Concerns));
        }

        if (change.Rotated is [var first, .. var others])
        {
            yield return (others.IsEmpty ? $"user {first}" : $"users {List(change.Rotated)}",
                $"a new password. The deployed one keeps working for {Plural.Count(change.Overlap.Days, "day")}, unless you revoke it");
        }
    }

    /// <summary>Joins the first few items, and counts the rest.</summary>
    public static string List(IReadOnlyCollection<string> items) => ShortList.Of(items, MaxListed);

    public static string DescribeConnections(ConnectedApplications? connected, Func<ClientGroup, bool> isConcerned)
    {
        if (connected is null)
            return "connected now: unknown, because the nodes cannot be queried from here";
        var groups = connected.Groups.Where(isConcerned).Select(Describe).ToList();
        var text = $"connected now: {(groups.Count == 0 ? "none" : List(groups))}";
        return connected.SilentNodes.IsEmpty ? text : $"{text}; no answer from {List(connected.SilentNodes)}";
    }

    private static string Describe(ClientGroup clients) =>
        $"{clients.Description} with {Plural.Count((int)clients.Connections, "connection")}";
}
