using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>
/// Refuses rotations that would lock nodes or applications out. Nodes know the current, the next and the previous generation of the CA and of the passwords,
/// and refuse a node or an application that uses any other.
/// </summary>
internal static class RotationRules
{
    public const string Unfinished = "rotation-unfinished";

    /// <summary>Returns whether an update changed a rotation counter and did not finish.</summary>
    public static bool HasUnfinishedRotation(DeploymentRecord record) =>
        record.Pending?.Rotations.Any(begun => record.Applied.Rotations.GetValueOrDefault(begun.Key, begun.Value) != begun.Value) == true;

    /// <param name="pending">The settings of an update that did not finish, or null.</param>
    public static IEnumerable<SettingError> Validate(DeploymentSpec applied, DeploymentSpec? pending, DeploymentSpec next)
    {
        foreach (var (path, planned) in next.Rotations)
        {
            if (!applied.Rotations.TryGetValue(path, out var deployed) || planned == deployed)
                continue;
            var found = planned.ToString(CultureInfo.InvariantCulture);
            var begun = pending?.Rotations.GetValueOrDefault(path, deployed) ?? deployed;
            if (begun != deployed && begun != planned)
            {
                yield return new(path, found, $"the rotation from {deployed} to {begun} has not finished, so some nodes would be left behind. Set {begun} and finish that update first")
                { Code = Unfinished };
            }
            else if (planned < deployed && begun != planned && path != DeploymentSpec.CaRotation)
            {
                yield return SecretReuseErrors.Behind(path, planned, deployed).Errors[0];
            }
            else if (begun != planned && DescribeSkip(path, deployed, planned, StepOfAllPasswords(applied, next)) is { } message)
            {
                yield return new(path, found, message) { Code = "rotation-skipped" };
            }
        }
    }

    /// <summary>Refuses to add a removed user again with a generated password that it has had.</summary>
    /// <param name="removed">See <see cref="DeploymentRecord.RemovedUsers"/>.</param>
    public static IEnumerable<SettingError> ValidateReturning(IReadOnlyDictionary<string, int>? removed, PlannedDeployment next)
    {
        var auth = next.Settings.Auth;
        foreach (var (name, user) in auth.Users.Where(_ => auth is { Enabled: true, ExistingSecret: null }))
        {
            var generation = PasswordReuse.GenerationOf(auth, name);
            if (generation == 0 || next.Passwords.ContainsKey(name) || removed?.GetValueOrDefault(name) is not { } last || generation > last)
                continue;
            yield return new(
                RotationCounters.PathOfUser(name),
                user.Rotation.ToString(CultureInfo.InvariantCulture),
                $"would give the user a password that it had before it was removed. Set {last + 1 - auth.Rotation}")
            { Code = "rotation-behind" };
        }
    }

    /// <summary>Returns <see cref="DeploymentRecord.RemovedUsers"/> after an update.</summary>
    public static ImmutableSortedDictionary<string, int>? RemovedAfter(DeploymentRecord? before, DeploymentSpec next)
    {
        var counters = before?.Applied.Rotations ?? ImmutableSortedDictionary<string, int>.Empty;
        var removed = (before?.RemovedUsers ?? ImmutableSortedDictionary<string, int>.Empty)
            .SetItems(RotationCounters.UsersIn(counters).Select(user => KeyValuePair.Create(user, RotationCounters.GenerationOf(counters, user) ?? 0)))
            .RemoveRange(RotationCounters.UsersIn(next.Rotations));

        // A first password is a resource of its own, which is deleted with its user. Later ones are derived from auth.rotation's generation or a newer one.
        var lowest = Math.Max(1, next.Rotations.GetValueOrDefault(RotationCounters.Passwords));
        removed = removed.RemoveRange(removed.Where(user => user.Value < lowest).Select(user => user.Key));
        return removed.IsEmpty ? null : removed;
    }

    private static int StepOfAllPasswords(DeploymentSpec applied, DeploymentSpec next) =>
        next.Rotations.GetValueOrDefault(RotationCounters.Passwords) - applied.Rotations.GetValueOrDefault(RotationCounters.Passwords);

    /// <summary>Returns null unless the counter skips a generation.</summary>
    /// <param name="stepOfAll">The change of <c>auth.rotation</c>, which adds to each user's own counter.</param>
    private static string? DescribeSkip(string path, int deployed, int planned, int stepOfAll)
    {
        var isUser = path is not (DeploymentSpec.CaRotation or RotationCounters.Passwords);
        if (Math.Abs(planned - deployed + (isUser ? stepOfAll : 0)) <= 1)
            return null;
        if (isUser && stepOfAll != 0)
            return $"changes together with auth.rotation, so the user's current password would stop working at once. Set {deployed}, and change it in a later update";

        var consequence = path switch
        {
            DeploymentSpec.CaRotation => "the running nodes would not trust the new CA",
            RotationCounters.Passwords => "the running nodes and the applications would be locked out",
            _ => "the user's current password would stop working at once",
        };
        var remedy = planned > deployed ? $"Set {deployed + 1}, and apply that before you raise it again" : $"Keep the deployed value, {deployed}";
        return $"isn't the next rotation, so {consequence}. {remedy}";
    }
}
