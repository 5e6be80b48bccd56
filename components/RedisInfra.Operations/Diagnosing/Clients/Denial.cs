using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>A recent entry of a node's <c>ACL LOG</c>: failed logins, or commands that a user may not run.</summary>
/// <param name="Command">The denied command; null for a failed login, and for a denied key or channel.</param>
internal sealed record Denial(string Node, bool IsLogin, string User, string Address, string? Command, long Count)
{
    private const int RecentSeconds = 120;

    /// <param name="entries">The reply to <c>ACL LOG</c>, in which names and values alternate.</param>
    public static ImmutableArray<Denial> Parse(RunningDeployment deployment, string node, string[][] entries)
    {
        var denials =
            from entry in entries
            let fields = InfoReply.Parse(string.Join('\n', entry.Chunk(2).Select(FieldLine)))
            where fields.Real("age-seconds") <= RecentSeconds
            select new Denial(
                node,
                IsLogin: fields["reason"] is "auth",
                KnownUser(deployment, fields["username"]),
                PrintableText.Of(ConnectedClient.HostOf(InfoReply.ParseClient(fields["client-info"])["addr"])),
                fields["reason"] is "command" ? PrintableText.Of(fields["object"]) : null,
                fields.Number("count") ?? 1);
        return [.. denials.OrderByDescending(denial => denial.Count)];
    }

    private static string FieldLine(string[] pair) => string.Join(':', pair).ReplaceLineEndings(" ");

    // A client that swaps the arguments of AUTH sends its password as the user's name.
    private static string KnownUser(RunningDeployment deployment, string name) =>
        AclUsers.Own.Concat(deployment.Users?.Keys ?? []).Contains(name, StringComparer.Ordinal) ? name : "(unknown)";
}
