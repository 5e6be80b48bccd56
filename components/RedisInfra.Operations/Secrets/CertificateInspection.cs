using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using RedisInfra.Client;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Finds why nodes or clients could not use a certificate, its key and its CAs, whether they come from files or from a Secret.</summary>
internal sealed record CertificateInspection(PemFile Certificate, PemFile Key, PemFile Authority)
{
    /// <summary>The host names and IP addresses that the certificate must cover.</summary>
    public IEnumerable<string> Hosts { get; init; } = [];

    /// <inheritdoc cref="CertificateUsage.WhyClientUseIsNeeded"/>
    public string? WhyClientUseIsNeeded { get; init; }

    /// <summary>Whether the nodes get the files as they are, without cleaning or sorting.</summary>
    public bool IsMounted { get; init; }

    public List<SettingError> FindErrors(DateTimeOffset now)
    {
        SettingError?[] ofFormat =
        [
            Authority.ValidateCertificates() ?? EncodingOf(Authority),
            Certificate.ValidateCertificates() ?? EncodingOf(Certificate),
            Key.ValidateKey() ?? EncodingOf(Key),
        ];
        if (Array.Exists(ofFormat, error => error is not null))
            return [.. ofFormat.OfType<SettingError>()];

        var sorted = CertificateChain.Sort(Certificate.Text);
        var (chain, authorities) = (CertificateChain.Parse(sorted), CertificateChain.Parse(Authority.Text));
        if (IsMounted && sorted != Certificate.Text)
            return [Certificate.Error("begins with a CA. Put the nodes' own certificate first, and its intermediate CAs after it", "not-a-certificate")];
        var own = chain[0];
        var hasKey = Owns(own);
        if (!hasKey && authorities.Any(Owns) && IsCa(own))
            return [Certificate.Error($"is a CA's certificate, and {Authority.Name} has the certificate of the key. Swap the two", "key-mismatch")];

        SettingError?[] errors =
        [
            hasKey ? null : Key.Error($"is not the private key of {Certificate.Name}; use the key that the certificate was requested with", "key-mismatch"),
            DescribeValidity(own, now) is { } validity ? Certificate.Error(validity, "certificate-not-current") : ValidateChain(chain, authorities, now),
            CertificateUsage.FindFault(own, WhyClientUseIsNeeded) is { } fault ? Certificate.Error(fault, CertificateUsage.Code) : null,
            ValidateHosts(own),
        ];
        return [.. errors.OfType<SettingError>()];
    }

    private static bool IsCa(X509Certificate2 certificate) =>
        certificate.Extensions.OfType<X509BasicConstraintsExtension>().Any(constraints => constraints.CertificateAuthority);

    private static string? DescribeValidity(X509Certificate2 certificate, DateTimeOffset now)
    {
        static string Text(DateTime time) => time.ToUniversalTime().ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);

        if (now > new DateTimeOffset(certificate.NotAfter))
            return $"expired on {Text(certificate.NotAfter)}; renew it";
        return now < new DateTimeOffset(certificate.NotBefore)
            ? $"is not valid before {Text(certificate.NotBefore)}; wait until then, or correct this machine's clock"
            : null;
    }

    private static bool Covers(X509Certificate2 certificate, string host) => IPAddress.TryParse(host, out var address)
        ? certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>().Any(names => names.EnumerateIPAddresses().Contains(address))
        : certificate.MatchesHostname(host, allowCommonName: false);

    private SettingError? EncodingOf(PemFile file) => IsMounted ? file.ValidateEncoding() : null;

    private bool Owns(X509Certificate2 certificate)
    {
        try
        {
            X509Certificate2.CreateFromPem(certificate.ExportCertificatePem(), Key.Text).Dispose();
            return true;
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            return false;
        }
    }

    private SettingError? ValidateHosts(X509Certificate2 own)
    {
        var missing = string.Join(", ", Hosts.Distinct(StringComparer.Ordinal).Where(host => !Covers(own, host)));
        var message = $"is not valid for {missing}, which clients and nodes connect to; reissue it with each as a subject alternative name";
        return missing.Length == 0 ? null : Certificate.Error(message, "certificate-hosts");
    }

    private SettingError? ValidateChain(X509Certificate2Collection supplied, X509Certificate2Collection authorities, DateTimeOffset now)
    {
        using var chain = new X509Chain { ChainPolicy = TrustedAuthorities.PolicyOf(Authority.Text) };
        chain.ChainPolicy.VerificationTime = now.UtcDateTime;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.ExtraStore.AddRange(supplied);
        if (chain.Build(supplied[0]) || TrustedAuthorities.AreReachedBy(chain))
            return null;

        var signers = chain.ChainElements.Skip(1).Select(element => element.Certificate).ToList();
        PemFile FileOf(X509Certificate2 signer) => authorities.Contains(signer) ? Authority : Certificate;

        var isForged = Array.Exists(chain.ChainStatus, each => each.Status.HasFlag(X509ChainStatusFlags.NotSignatureValid));
        if (isForged || !signers.Exists(authorities.Contains))
            return Authority.Error(DescribeMissingCa(isForged ? supplied[0] : chain.ChainElements[^1].Certificate, authorities), "wrong-ca");
        if (signers.Find(signer => DescribeValidity(signer, now) is not null) is { } ended)
            return FileOf(ended).Error($"its CA {ended.Subject} {DescribeValidity(ended, now)}", "certificate-not-current");
        if (signers.Find(signer => !IsCa(signer)) is { } leaf)
            return FileOf(leaf).Error($"{leaf.Subject} signed the certificate, but is no CA; reissue it with the basic constraint CA:TRUE", "wrong-ca");
        var faults = string.Join(", ", chain.ChainStatus.Select(each => each.StatusInformation.Trim()));
        return Certificate.Error($"does not verify against {Authority.Name}: {faults}", "wrong-ca");
    }

    /// <param name="last">The certificate at which the chain ends.</param>
    private string DescribeMissingCa(X509Certificate2 last, X509Certificate2Collection authorities)
    {
        if (authorities.Any(authority => authority.Subject == last.Issuer))
            return $"has a CA named {last.Issuer}, but another CA of that name signed {Certificate.Name}; add that CA's certificate";
        var remedy = last.Subject == last.Issuer
            ? "add that root CA's certificate"
            : "if that is an intermediate CA, append its certificate to the nodes' certificate, and otherwise add it here";
        return $"has no CA that signed {Certificate.Name}, whose chain ends at the issuer {last.Issuer}; {remedy}";
    }
}
