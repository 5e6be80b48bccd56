using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace RedisInfra.Topology;

/// <summary>The certificates that a client of the deployment needs, in PEM format.</summary>
public sealed record RunningCertificates
{
    /// <summary>The CA that signed the nodes' certificates.</summary>
    public required string Authority { get; init; }

    /// <summary>The client certificate for the operator and the application, for nodes that require one.</summary>
    public required string Certificate { get; init; }

    /// <summary>The client certificate's private key.</summary>
    public required string Key { get; init; }

    /// <summary>Returns a certificate's expiry time, or null if the text holds no certificate, as in a test without an engine.</summary>
    public static DateTimeOffset? EndOf(string pem)
    {
        if (!PemEncoding.TryFind(pem, out _))
            return null;
        using var certificate = X509Certificate2.CreateFromPem(pem);
        return new DateTimeOffset(certificate.NotAfter);
    }
}
