using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>
/// Chooses between a deployed password and the one that this machine generated. The deployed one stays unless the stack file asks for a rotation.
/// The cluster has only hashes of the next password, so that entry of the result may be a hash.
/// </summary>
internal static class PasswordReuse
{
    /// <param name="listed">The user's deployed hashes, or null if there are none.</param>
    /// <param name="generated">This machine's passwords for the planned generation: the current and the next one.</param>
    /// <param name="replacesNext">Whether this machine's next password replaces the one that the nodes accept in advance.</param>
    /// <exception cref="SettingsException">The planned generation would lock the nodes out, or undo a rotation.</exception>
    public static ImmutableArray<string> Choose(
        DeployedSecrets deployed, AcceptedPasswords? listed, string user, ImmutableArray<string> generated, AuthSettings auth, bool replacesNext)
    {
        var generation = GenerationOf(auth, user);
        var accepted = listed?.Hashes ?? [];
        var isUsedByNodes = user is AclUsers.Operator or AclUsers.Replication;
        var wasSupplied = !isUsedByNodes && listed is { IsSupplied: true };
        if (deployed.PasswordOf(user) is not { } current || AcceptedPasswords.Of(generated).IsSupplied || wasSupplied)
            return generated;

        var plannedIndex = accepted.IndexOf(HashOf(generated[0]), StringComparer.Ordinal);
        var deployedGeneration = deployed.GenerationOf(user) ?? SecretLayout.InferGeneration(generation, plannedIndex);
        var (path, offset) = auth.Users.ContainsKey(user) ? ($"auth.users.{user}.rotation", auth.Rotation) : ("auth.rotation", 0);
        if (generation < deployedGeneration)
        {
            // A rendered rotation may never have been applied, so it can be taken back.
            if (plannedIndex > 0 && !deployed.IsLive)
                return generated;
            throw SecretReuseErrors.Behind(path, generation - offset, deployedGeneration - offset);
        }

        if (generation > deployedGeneration)
        {
            if (plannedIndex < 0 && isUsedByNodes)
                throw SecretReuseErrors.NextIsUnknown(path, generation, deployedGeneration, "");

            // A skip in auth.rotation is reported for the nodes' users only.
            var allUsersSkip = auth.Rotation > deployed.GenerationOf(AclUsers.Operator) + 1;
            if (generation > deployedGeneration + 1 && auth.Users.ContainsKey(user) && !allUsersSkip)
                throw SecretReuseErrors.Skipped(path, generation - offset, deployedGeneration - offset);

            return generated;
        }

        var keepsNext = !replacesNext && accepted is [_, var next, ..] && next != HashOf(generated[1]);
        return [current, keepsNext ? accepted[1] : generated[1]];
    }

    /// <summary>Returns how often the settings say that a user's password was rotated.</summary>
    public static int GenerationOf(AuthSettings auth, string user) => auth.Rotation + (auth.Users.GetValueOrDefault(user)?.Rotation ?? 0);

    private static string HashOf(string password) => AcceptedPasswords.HashOf(password);
}
