using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>Chains of a root, an intermediate CA and a certificate.</summary>
public sealed class CertificateChainTests : IDisposable
{
    private static readonly DateTimeOffset s_now = DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.ToUnixTimeSeconds());

    private readonly ECDsa _root = NewKey();
    private readonly ECDsa _middle = NewKey();
    private readonly ECDsa _node = NewKey();
    private readonly ECDsa _stranger = NewKey();

    public void Dispose() => Array.ForEach([_root, _middle, _node, _stranger], key => key.Dispose());

    [Theory]
    [InlineData(200, 300, 400, 200)]
    [InlineData(200, 3, 400, 3)]
    [InlineData(200, 300, 3, 3)]
    [InlineData(200, 300, -1, -1)]
    public void The_earliest_end_counts(int node, int middle, int root, int earliest) =>
        Assert.Equal(s_now.AddDays(earliest), RunningCertificates.EndOf(Node(node) + Root(root) + Middle(middle)));

    [Fact]
    public void A_chain_may_end_at_an_intermediate() => Assert.Equal(s_now.AddDays(3), RunningCertificates.EndOf(Node(200) + Middle(3)));

    [Theory]
    [InlineData(-1)]
    [InlineData(3)]
    public void A_CA_that_the_chain_does_not_need_does_not_count(int days)
    {
        string[] unneeded = [Pem("other", _stranger, "other", _stranger, days), Pem("root", _stranger, "root", _stranger, days), Root(days), Middle(days)];

        Assert.All(unneeded, ca => Assert.Equal(s_now.AddDays(200), RunningCertificates.EndOf(Node(200) + ca + Middle(300) + Root(400))));
    }

    [Fact]
    public void A_later_CA_of_the_same_name_does_not_hide_the_end() =>
        Assert.Equal(s_now.AddDays(3), RunningCertificates.EndOf(Node(200) + Middle(300) + Pem("root", _stranger, "root", _stranger, 900) + Root(3)));

    [Fact]
    public void An_error_names_the_link_that_is_missing_or_has_expired()
    {
        string ErrorOf(string chain, string bundle)
        {
            static PemFile File(string name, string text) => new(name, name, Encoding.UTF8.GetBytes(text));
            var inspection = new CertificateInspection(File("certificate", chain), File("key", _node.ExportPkcs8PrivateKeyPem()), File("authority", bundle));
            return string.Concat(inspection.FindErrors(s_now).Select(error => error.Describe()));
        }

        Assert.Equal("", ErrorOf(Node(200) + Middle(300), Root(400)));
        MessageAssert.Contains("CN=middle ... intermediate ... [wrong-ca]", ErrorOf(Node(200), Root(400)));
        MessageAssert.Contains("certificate: certificate ... CN=middle expired ... [certificate-not-current]", ErrorOf(Node(200) + Middle(-1), Root(400)));
        MessageAssert.Contains("another CA of that name ... [wrong-ca]", ErrorOf(Node(200) + Middle(300), Pem("root", _stranger, "root", _stranger, 400)));
    }

    private static ECDsa NewKey() => ECDsa.Create(ECCurve.NamedCurves.nistP256);

    private static string Pem(string subject, ECDsa key, string issuer, ECDsa signer, int days)
    {
        var request = new CertificateRequest($"CN={subject}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(subject != "node", hasPathLengthConstraint: false, 0, critical: true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        var signerId = new X509SubjectKeyIdentifierExtension(new PublicKey(signer), critical: false);
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(signerId));
        using var certificate = request.Create(
            new($"CN={issuer}"), X509SignatureGenerator.CreateForECDsa(signer), s_now.AddDays(-30), s_now.AddDays(days), RandomNumberGenerator.GetBytes(8));
        return certificate.ExportCertificatePem() + "\n";
    }

    private string Root(int days) => Pem("root", _root, "root", _root, days);

    private string Middle(int days) => Pem("middle", _middle, "root", _root, days);

    private string Node(int days) => Pem("node", _node, "middle", _middle, days);
}
