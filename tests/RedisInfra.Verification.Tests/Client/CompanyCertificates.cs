using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace RedisInfra.Verification.Tests;

/// <summary>A root CA, and a certificate for 127.0.0.1 that is followed by its intermediate CA, as PEM text.</summary>
internal sealed record CompanyCertificates(string Root, string Chain, string Key)
{
    public static CompanyCertificates Create()
    {
        var authority = X509BasicConstraintsExtension.CreateForCertificateAuthority();
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        using var root = Issue(authority, issuer: null);
        using var intermediate = Issue(authority, root);
        using var leaf = Issue(names.Build(), intermediate);
        using var key = leaf.GetECDsaPrivateKey()!;
        var chain = $"{leaf.ExportCertificatePem()}\n{intermediate.ExportCertificatePem()}";
        return new(root.ExportCertificatePem(), chain, key.ExportPkcs8PrivateKeyPem());
    }

    private static X509Certificate2 Issue(X509Extension purpose, X509Certificate2? issuer)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={Guid.NewGuid()}", key, HashAlgorithmName.SHA256) { CertificateExtensions = { purpose } };
        // Python 3.13 rejects a chain without these extensions.
        var usage = purpose is X509BasicConstraintsExtension ? X509KeyUsageFlags.KeyCertSign : X509KeyUsageFlags.DigitalSignature;
        request.CertificateExtensions.Add(new X509KeyUsageExtension(usage, critical: true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        if (issuer is not null)
            request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(issuer, true, false));
        var now = TimeProvider.System.GetUtcNow();
        if (issuer is null)
            return request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        using var issued = request.Create(issuer, new DateTimeOffset(issuer.NotBefore), new DateTimeOffset(issuer.NotAfter), [1]);
        return issued.CopyWithPrivateKey(key);
    }
}
