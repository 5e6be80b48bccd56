using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>The certificates that a client of the deployment needs, in PEM format.</summary>
public sealed record RunningCertificates
{
    /// <summary>An update renews a self-signed certificate that expires within this time.</summary>
    internal static TimeSpan RenewalWindow { get; } = TimeSpan.FromDays(365) / 4;

    /// <summary>The CA that signed the nodes' certificates.</summary>
    public required string Authority { get; init; }

    /// <summary>The client certificate for the operator and the application, for nodes that require one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public required string Certificate { get; init; }

    /// <summary>The client certificate's private key.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public required string Key { get; init; }

    /// <summary>Returns only a CA, for the verifier. Every release of it reads an explicit null as "show no certificate", but refuses a missing field.</summary>
    internal static RunningCertificates WithoutIdentity(string authority) => new() { Authority = authority, Certificate = null!, Key = null! };

    /// <summary>When the certificate, or a CA in its chain, expires first.</summary>
    internal DateTimeOffset? End => EndOf($"{Certificate}\n{Authority}");

    /// <summary>
    /// Returns the earliest expiry time in the chain of the first certificate, or null if the text holds no certificate, as in a test without an engine.
    /// The other certificates may be in any order, and count only if the chain uses them.
    /// </summary>
    public static DateTimeOffset? EndOf(string pem)
    {
        var all = new X509Certificate2Collection();
        all.ImportFromPem(pem);
        if (all.Count == 0)
            return null;

        // A renewed or cross-signed CA has several certificates with one name and key. A client needs only the best.
        var issuers = all.Skip(1)
            .OrderByDescending(ca => ca.Subject == ca.Issuer && new DateTimeOffset(ca.NotAfter) >= new DateTimeOffset(all[0].NotAfter))
            .ThenByDescending(ca => ca.NotAfter)
            .DistinctBy(ca => (ca.Subject, ca.GetPublicKeyString()));
        using var chain = new X509Chain();
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(issuers.ToArray());
        _ = chain.Build(all[0]); // the chain is filled even if it has expired, or lacks its root
        return chain.ChainElements.Select(element => element.Certificate).Append(all[0]).Min(certificate => new DateTimeOffset(certificate.NotAfter));
    }
}
