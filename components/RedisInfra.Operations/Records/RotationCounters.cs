using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Collects the rotation counters that a deployment uses, by setting path.</summary>
internal static class RotationCounters
{
    public const string Passwords = "auth.rotation";

    private const string UserPrefix = "auth.users.";
    private const string UserSuffix = ".rotation";

    public static ImmutableSortedDictionary<string, int> Of(RedisSettings settings)
    {
        var counters = ImmutableSortedDictionary.CreateBuilder<string, int>(StringComparer.Ordinal);
        if (settings.Tls is { Enabled: true, Issuer: TlsIssuer.SelfSigned })
            counters[DeploymentSpec.CaRotation] = settings.Tls.Rotation;
        if (settings.Auth.Enabled)
        {
            counters[Passwords] = settings.Auth.Rotation;
            foreach (var (name, user) in settings.Auth.Users)
                counters[PathOfUser(name)] = user.Rotation;
        }

        return counters.ToImmutable();
    }

    /// <param name="written">The stack file's values, by path.</param>
    public static ImmutableSortedDictionary<string, int> Of(RunningDeployment running, IReadOnlyDictionary<string, string> written)
    {
        var isSelfSigned = !written.TryGetValue("tls.issuer", out var issuer)
            || issuer.Equals(WireName.Of(TlsIssuer.SelfSigned), StringComparison.OrdinalIgnoreCase);
        var paths = new List<string>();
        if (running.HasTlsPort && isSelfSigned)
            paths.Add(DeploymentSpec.CaRotation);
        if (running.HasOperator)
            paths.AddRange([Passwords, .. running.Users?.Keys.Select(PathOfUser) ?? []]);
        return paths.ToImmutableSortedDictionary(
            path => path,
            path => int.TryParse(written.GetValueOrDefault(path), CultureInfo.InvariantCulture, out var counter) ? counter : 0,
            StringComparer.Ordinal);
    }

    /// <summary>Returns how often a user's generated password was rotated, or null if the counters are not known.</summary>
    public static int? GenerationOf(IReadOnlyDictionary<string, int> counters, string user) =>
        counters.TryGetValue(Passwords, out var ofAll) ? ofAll + counters.GetValueOrDefault(PathOfUser(user)) : null;

    public static string PathOfUser(string name) => $"{UserPrefix}{name}{UserSuffix}";

    /// <summary>Returns the users who have a counter of their own.</summary>
    public static IEnumerable<string> UsersIn(IReadOnlyDictionary<string, int> counters) =>
        from path in counters.Keys where path.StartsWith(UserPrefix, StringComparison.Ordinal) select path[UserPrefix.Length..^UserSuffix.Length];
}
