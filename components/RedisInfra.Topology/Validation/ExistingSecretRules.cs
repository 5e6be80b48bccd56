using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>Validates the settings that say where existing Secrets and cert-manager keep the passwords and certificates.</summary>
internal static partial class ExistingSecretRules
{
    private const string NeedsOther = "needs-other-setting";

    public static IEnumerable<SettingError> Validate(RedisSettings settings) =>
        [.. ValidatePasswordKeys(settings.Auth), .. ValidateIssuer(settings.Tls), .. ValidateTlsKeys(settings.Tls)];

    private static IEnumerable<SettingError> ValidatePasswordKeys(AuthSettings auth)
    {
        var unmet = auth.ExistingSecret is null ? "`auth.existingSecret`" : null;
        return auth.Users
            .SelectMany(user => ValidateKey($"auth.users.{user.Key}.passwordKey", user.Value.PasswordKey, unmet))
            .Concat(ValidateKey("auth.passwordKey", auth.PasswordKey, unmet));
    }

    private static IEnumerable<SettingError> ValidateIssuer(TlsSettings tls)
    {
        var issuer = WireName.Of(tls.Issuer);
        if (tls.Issuer != TlsIssuer.CertManager && tls.SourceKind != CertManagerIssuerKind.ClusterIssuer)
        {
            yield return new("tls.sourceKind", WireName.Of(tls.SourceKind), $"applies only to `issuer: certManager`, not to `{issuer}`; remove it")
            { Code = NeedsOther };
        }

        if (tls is { Issuer: TlsIssuer.SelfSigned or TlsIssuer.Files, CaSecret: { } secret })
        {
            yield return new("tls.caSecret", secret, $"applies only to `issuer: existingSecret` and `issuer: certManager`, not to `{issuer}`; remove it")
            { Code = NeedsOther };
        }
    }

    private static IEnumerable<SettingError> ValidateTlsKeys(TlsSettings tls)
    {
        if (tls.SecretKeys is not { } keys)
            return [];
        var defaults = new TlsSecretKeys();
        var unmet = tls.Issuer == TlsIssuer.ExistingSecret ? null : "`issuer: existingSecret`";
        var unmetForCa = unmet is null || tls.CaSecret is not null ? null : $"{unmet} or `tls.caSecret`";
        return
        [
            .. ValidateKey("tls.secretKeys.certificate", keys.Certificate == defaults.Certificate ? null : keys.Certificate, unmet),
            .. ValidateKey("tls.secretKeys.key", keys.Key == defaults.Key ? null : keys.Key, unmet),
            .. ValidateKey("tls.secretKeys.authority", keys.Authority == defaults.Authority ? null : keys.Authority, unmetForCa),
        ];
    }

    /// <param name="unmet">The setting that the key needs and the deployment lacks, if any.</param>
    private static IEnumerable<SettingError> ValidateKey(string path, string? key, string? unmet)
    {
        if (key is null)
            yield break;
        if (unmet is not null)
            yield return new(path, key, $"applies only with {unmet}, because other Secrets have fixed keys; remove it") { Code = NeedsOther };
        else if (!KeyPattern().IsMatch(key))
            yield return new(path, key, "must be a key of a Secret: 1 to 253 letters, digits, `-`, `_` and `.`") { Code = "invalid-value" };
    }

    [GeneratedRegex(@"^(?!\.\.|\.\z)[A-Za-z0-9_.-]{1,253}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex KeyPattern();
}
