using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>A declaration with its passwords and its place in the team's Secret, as teams.sh reads it.</summary>
/// <param name="Value">The declaration in Base64.</param>
/// <param name="IsUnchanged">Whether the Secret had this value before the update.</param>
internal sealed record TeamEntry(TeamDeclaration Declaration, string Key, string Value, string Revision, bool IsUnchanged)
{
    /// <inheritdoc cref="AcceptedPasswords.StartsOverlapAfter"/>
    public bool StartsOverlap { get; init; }

    /// <summary>The part of the Secret's data that this user's patch owns.</summary>
    public ImmutableDictionary<string, string> Data => ImmutableDictionary<string, string>.Empty
        .Add(Key, Value)
        .Add(TeamSecretContent.StackKeyOf(Key), TeamSecretContent.Encode(Declaration.Stack));

    /// <summary>
    /// Takes the entry that has the user already, or else the first free one. If another stack has it, or takes it at the same
    /// time, the API server refuses the patch as a conflict.
    /// </summary>
    /// <param name="earlier">The entries of the program's earlier users, which the Secret may not have yet.</param>
    /// <exception cref="RunException">The password is invalid, the program has this user already, or the team has no free entry.</exception>
    public static TeamEntry Place(
        TeamDeclaration declaration, SuppliedPassword password, TeamSecretContent stored, IEnumerable<TeamEntry> earlier)
    {
        var (deployment, path) = (declaration.Access.Deployment, $"users.{declaration.User}");
        DeploymentRules.ThrowIfErrors(deployment, DeploymentRules.Password($"{path}.password", password.Current));
        var siblings = earlier.Where(entry => entry.Declaration.SecretId == declaration.SecretId).ToList();
        if (siblings.Exists(entry => entry.Declaration.User == declaration.User))
            throw new RunException($"{deployment}.{path}: this program declares the user twice; give each its own name [name-conflict]");

        var keys = declaration.EntryKeys;
        var key = stored.KeyOf(declaration)
            ?? keys.Find(key => !stored.Data.ContainsKey(key) && !siblings.Exists(entry => entry.Key == key))
            ?? throw new RunException(
                $"{deployment}.{path}: the team has all its {keys.Count} users. Remove one in an update of its own, or ask the "
                + $"deployment's owner to raise `auth.teams.{declaration.Team}.maxUsers` [team-limit-exceeded]");
        var passwords = declaration.PasswordsAfter(password, stored);
        if (passwords.HasRevoked(passwords.Current))
            DeploymentRules.ThrowIfErrors(deployment, [LoginPlan.Revoked($"{path}.password")]);
        var words = $"{string.Join(' ', passwords.Hashes.Concat(EndsThatFit(passwords, declaration)))} {declaration.Rules}";

        // Pods log the revision. It covers the Secret's UID, so that a reader of the log cannot test guessed passwords.
        var revision = Digest.Of($"{stored.Uid} {declaration.User} {words}");
        var encoded = TeamSecretContent.Encode($"{declaration.User} {revision} {words}");
        return new(declaration, key, encoded, revision, stored.Data.GetValueOrDefault(key) == encoded)
        {
            StartsOverlap = passwords.StartsOverlapAfter(declaration.DeployedIn(stored)),
        };
    }

    // The oldest revocations come first. A word has 65 characters and a space, and the revision has 16.
    private static IEnumerable<string> EndsThatFit(AcceptedPasswords passwords, TeamDeclaration declaration)
    {
        var room = TeamLimits.MaxDeclarationLength - declaration.User.Length - declaration.Rules.Length - 18;
        return passwords.Ends.TakeLast((room / 66) - passwords.Hashes.Length).Select(end => end.Word);
    }
}
