using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Writes findings as lines, each of which names an error, a group of like connections, and their commands.</summary>
internal static class ClientReport
{
    private const int MaxGroups = 20;
    private const int MaxHosts = 3;

    /// <summary>Returns the lines, each after a line break.</summary>
    public static string Of(IEnumerable<ClientFinding> findings, Func<string, ConnectedClient?> connectionAt) => string.Concat(
        from ofProblem in findings.GroupBy(finding => finding.Problem).OrderBy(ofProblem => ofProblem.Key)
        from line in Shorten([.. Describe(ofProblem, connectionAt)], MaxGroups)
        select $"\n  {ofProblem.Key.ToString().ToUpperInvariant()}: {line}");

    private static IEnumerable<string> Describe(IEnumerable<ClientFinding> findings, Func<string, ConnectedClient?> connectionAt) =>
        from same in findings.GroupBy(finding => NameOf(connectionAt(finding.Address)), StringComparer.Ordinal).OrderBy(same => same.Key, StringComparer.Ordinal)
        let hosts = Sort(same.Select(finding => PrintableText.Of(ConnectedClient.HostOf(finding.Address))))
        select $"{same.Key} at {string.Join(", ", Shorten(hosts, MaxHosts))}: {string.Join(", ", Sort(same.Select(finding => finding.Detail)))}";

    private static string NameOf(ConnectedClient? client)
    {
        if (client is null)
            return "an unidentified client";
        var name = client.Name.Length > 0 ? PrintableText.Of(ConnectedClient.WithoutNumber(client.Name)) : "a client without a name";
        string[] traits = [$"{client.Library} {client.LibraryVersion}".Trim(), client.User.Length > 0 ? $"user {client.User}" : ""];
        var known = string.Join(", ", traits.Where(trait => trait.Length > 0).Select(trait => PrintableText.Of(trait)));
        return known.Length > 0 ? $"{name} ({known})" : name;
    }

    private static List<string> Sort(IEnumerable<string> texts) => [.. texts.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    private static List<string> Shorten(List<string> items, int most) => items.Count <= most ? items : [.. items[..most], $"and {items.Count - most} more"];
}
