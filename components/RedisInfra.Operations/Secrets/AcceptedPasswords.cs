using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>
/// The hashes of one user's passwords, in the order in which the nodes' files list them: the current, the next and the
/// previous ones. Nobody knows the next value of a supplied password, so that position repeats one of the others.
/// </summary>
/// <param name="words">The hashes, and then each <see cref="PasswordEnd"/>.</param>
internal sealed class AcceptedPasswords(ImmutableArray<string> words)
{
    /// <summary>How many of a user's revoked passwords are remembered. Each makes every node's ACL longer.</summary>
    public const int MaxRevoked = 20;

    public ImmutableArray<string> Words => words;

    public ImmutableArray<string> Hashes { get; } = words.RemoveAll(word => PasswordEnd.Parse(word) is not null);

    public ImmutableArray<PasswordEnd> Ends { get; } = [.. words.Select(PasswordEnd.Parse).OfType<PasswordEnd>()];

    public string Current => Hashes[0];

    /// <summary>The passwords that were replaced, whether or not their end has passed.</summary>
    public ImmutableArray<string> Previous => [.. Hashes.Skip(2).Where(hash => hash != Current)];

    public bool IsSupplied => Hashes.Length == 1 || Hashes[1] == Current || Stated is not null;

    /// <summary>The previous password, if the user has supplied that too, so that it also ends with that setting.</summary>
    private string? Stated => Hashes is [_, var next, var previous, ..] && next == previous ? previous : null;

    /// <param name="passwords">The current password, followed by the other passwords or their hashes.</param>
    public static AcceptedPasswords Of(ImmutableArray<string> passwords) => new([.. AclUsers.Hashes(passwords).Split(' ')]);

    public static string HashOf(string password) => AclUsers.Hashes([password]);

    /// <summary>
    /// Returns what the nodes accept once these planned passwords have replaced the deployed ones. A previous password comes only from
    /// what is deployed or stated, so no setting brings back one that has gone.
    /// </summary>
    /// <param name="deployed">Null for a new user.</param>
    /// <param name="overlapEnd">The end of a password that this update replaces. Null to revoke all previous passwords.</param>
    public AcceptedPasswords After(DeployedPasswords? deployed, DateTimeOffset? overlapEnd)
    {
        var before = deployed?.Accepted;
        var inUse = IsSupplied ? [Current] : Hashes[..2];
        var revoked = before?.Ends.Where(end => end.IsRevocation) ?? [];
        ImmutableArray<string> previous =
        [
            .. ReplacedIn(deployed).Prepend(Stated).OfType<string>().Except(inUse, StringComparer.Ordinal)
                .Where(hash => before?.HasRevoked(hash) != true),
        ];
        if (overlapEnd is not { } end)
        {
            var ending = (before?.Previous ?? []).Union(previous, StringComparer.Ordinal).Except(inUse, StringComparer.Ordinal);
            return new([.. inUse, .. revoked.Union(ending.Select(PasswordEnd.RevocationOf)).TakeLast(MaxRevoked).Select(each => each.Word)]);
        }

        // The time of the password that the outputs show starts again, because the update that replaced it did not finish.
        var ends = previous.Select(hash =>
            (hash == deployed?.Published ? null : before?.Ends.FirstOrDefault(each => each.Concerns(hash))) ?? PasswordEnd.Of(hash, end));
        if (IsSupplied && previous is [var first, ..])
            inUse = [Current, first == Stated ? first : Current];
        return new([.. inUse, .. previous, .. revoked.Concat(ends).Select(each => each.Word)]);
    }

    public bool Accepts(string hash) => Hashes.Contains(hash, StringComparer.Ordinal);

    public bool HasRevoked(string hash) => Ends.Any(end => end.IsRevocation && end.Concerns(hash));

    /// <summary>Returns whether a password has an end that the deployed ones lack, so that these words depend on the update's time.</summary>
    public bool StartsOverlapAfter(DeployedPasswords? deployed) => Ends.Except(deployed?.Accepted.Ends ?? []).Any(end => !end.IsRevocation);

    /// <summary>Returns the passwords that applications may still use: those that this update replaces, or else those that an earlier one did.</summary>
    private IEnumerable<string> ReplacedIn(DeployedPasswords? deployed)
    {
        if (deployed is not { Accepted: var before, Published: var published })
            return [];
        var unfinished = before.Hashes.Where(hash => hash == published);
        return before.Current == Current ? before.Previous.Where(hash => hash != before.Stated) : [before.Current, .. unfinished];
    }
}
