using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>What the pods are told of a user whose password is in an existing Secret. monitor-passwords.sh reads it.</summary>
/// <param name="Overlap">How long the pods keep a password that the Secret no longer has. Zero if updates revoke it.</param>
/// <param name="Source">The Secret and its key.</param>
/// <param name="Kept">The hashes and ends of the passwords from before the user took its password from there.</param>
internal sealed record ExternalPassword(string User, TimeSpan Overlap, string Source, ImmutableArray<string> Kept)
{
    public const string Start = "!external";

    /// <summary>Plans the line of a user. If the source changes, the password that is in use becomes a previous one.</summary>
    /// <param name="before">Null unless the user's password is in an existing Secret already.</param>
    /// <param name="deployed">Null for a new user, and if the password is not known.</param>
    /// <param name="overlapEnd">Null to revoke the previous passwords.</param>
    public static ExternalPassword Plan(
        string user, AuthSettings auth, ExternalPassword? before, DeployedPasswords? deployed, DateTimeOffset? overlapEnd)
    {
        var key = user == AclUsers.Application ? auth.PasswordKey : auth.Users[user].PasswordKey;
        var overlap = auth.AcceptsPreviousOf(user) ? auth.Overlap : TimeSpan.Zero;
        var planned = new ExternalPassword(user, overlap, $"{auth.ExistingSecret}/{key}", before?.Kept ?? []);

        // An earlier release did not note the source.
        var staysInPlace = before is not null && (before.Source is "" || before.Source == planned.Source);
        if (deployed is null || (staysInPlace && overlapEnd is not null))
            return planned;

        // The new source may have the password that is in use, so only the pods may revoke that one.
        var current = staysInPlace || overlapEnd is null ? deployed.Accepted.Current : AcceptedPasswords.HashOf(SuppliedPassword.Unknown.Current);
        return planned with { Kept = new AcceptedPasswords([current]).After(deployed, overlapEnd).Words.RemoveAll(word => word == current) };
    }

    /// <summary>Reads such lines, and skips all others.</summary>
    public static IEnumerable<ExternalPassword> ParseAll(string text)
    {
        foreach (var line in text.Split('\n'))
        {
            if (line.Split(' ') is [Start, var user, var seconds, var source, .. var kept])
                yield return new(user, TimeSpan.FromSeconds(long.Parse(seconds, CultureInfo.InvariantCulture)), source, [.. kept]);
        }
    }

    public override string ToString() =>
        string.Join(' ', [Start, User, ((long)Overlap.TotalSeconds).ToString(CultureInfo.InvariantCulture), Source, .. Kept]);
}
