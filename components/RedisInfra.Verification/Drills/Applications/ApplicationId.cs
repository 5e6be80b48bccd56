using System.Text.RegularExpressions;

namespace RedisInfra.Verification;

/// <summary>What the connections of one application have in common. An unknown text is empty.</summary>
/// <param name="Name">The client's name, with <c>*</c> for what differs between instances or connections.</param>
internal sealed partial record ApplicationId(string User, string Name, string Library, string Version)
{
    public static ApplicationId Of(ConnectedClient client)
    {
        var name = client.Name.Length == 0 || LibrarysOwnName().IsMatch(client.Name)
            ? ""
            : ConnectedClient.WithoutNumber(InstanceId().Replace(client.Name, "*"));

        // Lettuce appends its commit to the version, and go-redis the version of Go to its name.
        return new(client.User, name, client.Library.Split("(,")[0], client.LibraryVersion.Split('/')[0]);
    }

    // StackExchange.Redis names a connection after the machine, and Lettuce names its helper connections.
    [GeneratedRegex(@"\(SE\.Redis-v[^)]*\)\z|^lettuce#", RegexOptions.NonBacktracking)]
    private static partial Regex LibrarysOwnName();

    // A UUID, a long hexadecimal id, or the end of the name of a Deployment's pod, which has no vowels.
    [GeneratedRegex(
        @"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b[0-9a-f]{12,}\b|\b[b-df-hj-np-tv-z0-9]{8,10}-[b-df-hj-np-tv-z0-9]{5}\b",
        RegexOptions.NonBacktracking)]
    private static partial Regex InstanceId();
}
