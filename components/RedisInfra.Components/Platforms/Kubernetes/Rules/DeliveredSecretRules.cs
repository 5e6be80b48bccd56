using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Validates <see cref="UserSettings.Namespaces"/>. <see cref="KubernetesRules"/> checks the spelling of the names.</summary>
internal static class DeliveredSecretRules
{
    /// <summary>The limit for all users together. Each entry is a resource, and costs the guards two requests in every update.</summary>
    public const int MaxSecrets = 200;

    private const string Otherwise = "Remove this setting, list the namespaces in `platform.networkPolicy.clientNamespaces`, and give the application";

    public static IEnumerable<SettingError> Errors(RedisSettings settings)
    {
        var secrets = DeliveredSecret.AllOf(settings.Auth).ToList();
        if (secrets.Count > MaxSecrets)
        {
            yield return new("auth.users", secrets.Count.ToString(CultureInfo.InvariantCulture),
                $"the `namespaces` of all users together may have at most {MaxSecrets} entries; remove some, or split the deployment")
            { Code = "out-of-range" };
        }

        foreach (var repeated in secrets.GroupBy(secret => (secret.User, secret.Namespace)).SelectMany(same => same.Skip(1)))
            yield return new(repeated.Setting, repeated.Namespace, "is listed twice; remove one entry") { Code = "invalid-value" };

        if (WhyIncomplete(settings) is not { } message)
            yield break;
        foreach (var (name, user) in settings.Auth.Users.Where(user => !user.Value.Namespaces.IsEmpty))
            yield return new($"auth.users.{name}.namespaces", string.Join(", ", user.Namespaces), message) { Code = "conflicting-settings" };
    }

    // These values change in the cluster without an update, so a copy of them would go stale.
    private static string? WhyIncomplete(RedisSettings settings) => settings switch
    {
        { Auth.ExistingSecret: not null } =>
            $"cannot be combined with `auth.existingSecret`, because the connection Secret would lack the password. {Otherwise} its password yourself",
        { Tls: { Enabled: true, Issuer: TlsIssuer.ExistingSecret or TlsIssuer.CertManager } } =>
            $"cannot be combined with `tls.issuer: {WireName.Of(settings.Tls.Issuer)}`, because the connection Secret would lack the CA. {Otherwise} the outputs and your CA",
        _ => null,
    };
}
