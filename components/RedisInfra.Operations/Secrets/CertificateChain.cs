using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace RedisInfra.Operations;

/// <summary>Reads a certificate and its intermediate CAs.</summary>
internal static class CertificateChain
{
    /// <summary>Returns a file's chain, as <see cref="Sort"/> does.</summary>
    public static string Read(string file) => Sort(PemFile.ReadText(file));

    /// <summary>Returns the chain as PEM, with the nodes' own certificate first, where OpenSSL expects it.</summary>
    public static string Sort(string pem)
    {
        var chain = Parse(pem);
        bool SignsAnother(X509Certificate2 signer) => chain.Any(other => other.Issuer == signer.Subject && other.Subject != signer.Subject);

        // A file in the usual order stays as it is, because any change restarts the sentinels.
        if (chain.Count == 0 || !SignsAnother(chain[0]))
            return pem;
        return string.Concat(chain.OrderBy(SignsAnother).Select(certificate => certificate.ExportCertificatePem() + "\n"));
    }

    /// <summary>Returns no certificates for a damaged text.</summary>
    public static X509Certificate2Collection Parse(string pem)
    {
        var certificates = new X509Certificate2Collection();
        try
        {
            certificates.ImportFromPem(pem);
            return certificates;
        }
        catch (CryptographicException)
        {
            return [];
        }
    }
}
