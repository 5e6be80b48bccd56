using System.Globalization;
using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>What of <c>tls</c> can't be, wherever the nodes live.</summary>
internal static partial class TlsRules
{
    public static IEnumerable<SettingError> Validate(TlsSettings tls)
    {
        if (tls.Enabled && tls.Because is { } reason)
        {
            yield return new("tls.because", reason, "says why there is no TLS, but `tls.enabled` is true: leave one of them out");
        }

        foreach (var (path, ciphers) in new[] { ("tls.ciphers", tls.Ciphers), ("tls.cipherSuites", tls.CipherSuites) })
        {
            if (ciphers is not null && !CipherPattern().IsMatch(ciphers))
            {
                yield return new(path, ciphers, "must be names as `openssl ciphers` prints them, with colons between them; leave it out to get OpenSSL's own choice");
            }
        }

        if (tls.Issuer is TlsIssuer.SelfSigned or TlsIssuer.Files && tls.Source is { } source)
        {
            yield return new("tls.source", source, $"is for `issuer: existingSecret` and `issuer: certManager`, not for `{WireName.Of(tls.Issuer)}`: leave it out") { Code = "needs-other-setting" };
        }

        if (tls.Issuer != TlsIssuer.Files && tls.Files is not null)
        {
            yield return new("tls.files", Found: null, $"is for `issuer: files`, not for `{WireName.Of(tls.Issuer)}`: leave it out, or write that issuer") { Code = "needs-other-setting" };
        }

        if (tls.Issuer != TlsIssuer.SelfSigned && tls.Rotation != 0)
        {
            yield return new("tls.rotation", tls.Rotation.ToString(CultureInfo.InvariantCulture),
                $"is for the deployment's own authority, not for `issuer: {WireName.Of(tls.Issuer)}`: leave it out, and renew the certificates where they come from")
            { Code = "needs-other-setting" };
        }

        foreach (var (path, what) in Missing(tls))
        {
            yield return new(path, Found: null, $"is missing: with `issuer: {WireName.Of(tls.Issuer)}` it names {what}") { Code = "missing" };
        }
    }

    private static IEnumerable<(string Path, string What)> Missing(TlsSettings tls) => tls.Issuer switch
    {
        TlsIssuer.ExistingSecret when string.IsNullOrEmpty(tls.Source) => [("tls.source", "a Secret with tls.crt, tls.key and ca.crt")],
        TlsIssuer.CertManager when string.IsNullOrEmpty(tls.Source) => [("tls.source", "the ClusterIssuer that signs")],
        TlsIssuer.Files =>
            from file in new[]
            {
                ("tls.files.certificate", tls.Files?.Certificate, "the PEM file of the certificate"),
                ("tls.files.key", tls.Files?.Key, "the PEM file of its private key"),
                ("tls.files.authority", tls.Files?.Authority, "the PEM file of the authority that signed it"),
            }
            where string.IsNullOrEmpty(file.Item2)
            select (file.Item1, file.Item3),
        _ => [],
    };

    [GeneratedRegex(@"^[A-Za-z0-9!+@:_=-]{1,1000}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex CipherPattern();
}
