using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>An external CA that writes the certificates it issues to files.</summary>
/// <param name="isIntermediate">Whether a root signed this CA. No file has that root.</param>
/// <param name="days">The number of days until the CA expires.</param>
internal sealed class TestAuthority(string directory, bool isIntermediate = false, int days = 3000) : IDisposable
{
    public const string ServerAuth = "1.3.6.1.5.5.7.3.1";

    private readonly X509Certificate2 _own = Self(isIntermediate, days);

    /// <summary>The OID of the certificates' only extended key usage. Null allows any usage.</summary>
    public string? Usage { get; set; }

    /// <summary>Issues a certificate that is valid from two days ago, and may outlast its CA.</summary>
    /// <param name="name">The base name of the files.</param>
    /// <param name="days">The number of days until the certificate expires.</param>
    public TlsFiles Issue(string name, int days, params string[] hosts)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=node", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        foreach (var host in hosts)
        {
            if (IPAddress.TryParse(host, out var address))
                names.AddIpAddress(address);
            else
                names.AddDnsName(host);
        }

        request.CertificateExtensions.Add(names.Build());
        if (Usage is { } usage)
            request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(usage)], critical: false));
        using var signer = _own.GetECDsaPrivateKey()!;
        using var certificate = request.Create(
            _own.SubjectName, X509SignatureGenerator.CreateForECDsa(signer), DateTimeOffset.UtcNow.AddDays(-2), DateTimeOffset.UtcNow.AddDays(days), RandomNumberGenerator.GetBytes(8));
        var files = new TlsFiles
        {
            Certificate = Write($"{name}.crt", certificate.ExportCertificatePem()),
            Key = Write($"{name}.key", key.ExportECPrivateKeyPem()),
            Authority = Write($"{name}-ca.crt", _own.ExportCertificatePem()),
        };
        File.SetUnixFileMode(files.Key, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        return files;
    }

    public void Dispose() => _own.Dispose();

    private string Write(string file, string text)
    {
        var path = Path.Combine(directory, file);
        File.WriteAllText(path, text + "\n");
        return path;
    }

    private static X509Certificate2 Self(bool isIntermediate, int days)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN=authority {Guid.NewGuid()}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509BasicConstraintsExtension(certificateAuthority: true, hasPathLengthConstraint: false, pathLengthConstraint: 0, critical: true));
        if (!isIntermediate)
            return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-30), DateTimeOffset.UtcNow.AddDays(days));
        using var root = Self(isIntermediate: false, days);
        using var signed = request.Create(root, new DateTimeOffset(root.NotBefore), new DateTimeOffset(root.NotAfter), [1]);
        return signed.CopyWithPrivateKey(key);
    }
}
