using System.Security.Cryptography.X509Certificates;

namespace RedisInfra.Operations;

/// <summary>Compares the deployed certificate and CAs with the planned ones. All four are PEM.</summary>
internal sealed record CaChange(string DeployedCertificate, string DeployedAuthority, string Certificate, string Authority)
{
    /// <summary>The way to another CA that cuts off no node and no application.</summary>
    public const string Steps = "To replace the CA without that, deploy three steps: add the new CA to the bundle and give that bundle to the applications, "
        + "then replace the certificate and its key, then remove the old CA (docs/how-to/security.md#replace-your-ca)";

    /// <summary>Whether clients and nodes with the deployed CAs accept the planned certificate.</summary>
    public bool TrustsNext => IsIssuedBy(DeployedAuthority, $"{Certificate}\n{Authority}");

    /// <summary>Whether nodes with the deployed files and nodes with the planned files accept each other.</summary>
    public bool Overlaps => TrustsNext && IsIssuedBy(Authority, $"{DeployedCertificate}\n{DeployedAuthority}");

    /// <summary>Returns whether the planned bundle lacks a CA that is still valid. A renewed CA has the same name and key.</summary>
    public bool DropsCa(DateTimeOffset now)
    {
        var planned = CertificateChain.Parse(Authority);
        return CertificateChain.Parse(DeployedAuthority).Any(ca => new DateTimeOffset(ca.NotAfter) > now && !planned.Any(kept => AreSame(ca, kept)));
    }

    private static bool AreSame(X509Certificate2 one, X509Certificate2 other) =>
        one.Subject == other.Subject && one.GetPublicKeyString() == other.GetPublicKeyString();

    /// <param name="chain">A certificate, followed by those that may have issued it.</param>
    private static bool IsIssuedBy(string bundle, string chain)
    {
        var (trusted, certificates) = (CertificateChain.Parse(bundle), CertificateChain.Parse(chain));
        if (certificates.Count == 0)
            return false;
        using var builder = new X509Chain();
        builder.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        builder.ChainPolicy.DisableCertificateDownloads = true;
        builder.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        builder.ChainPolicy.CustomTrustStore.AddRange(trusted);
        builder.ChainPolicy.ExtraStore.AddRange(certificates);
        _ = builder.Build(certificates[0]); // its verdict would also cover expiry, and refuse an intermediate as the authority
        return !Array.Exists(builder.ChainStatus, each => each.Status.HasFlag(X509ChainStatusFlags.NotSignatureValid))
            && builder.ChainElements.Any(element => trusted.Any(ca => AreSame(ca, element.Certificate)));
    }
}
