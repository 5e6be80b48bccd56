using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>Unusable certificate files are refused before a server starts.</summary>
[Runs(Needs.Linux)]
public sealed class CertificateRulesTests : IDisposable
{
    private const string Node = "10.1.2.3";
    private const string Service = "orders.example.com";

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("redisinfra-certificates-");
    private readonly TestAuthority _authority;
    private readonly TestAuthority _other;

    public CertificateRulesTests() => (_authority, _other) = (new(_directory.FullName), new(_directory.FullName));

    public void Dispose()
    {
        _authority.Dispose();
        _other.Dispose();
        _directory.Delete(recursive: true);
    }

    [Fact]
    public void A_valid_certificate_for_all_hosts_is_accepted_including_wildcards()
    {
        Assert.Empty(ErrorsOf(_authority.Issue("good", days: 30, Node, Service)));
        Assert.Empty(ErrorsOf(_authority.Issue("pattern", days: 30, Node, "*.example.com")));
    }

    [Fact]
    public void A_certificate_that_lacks_a_host_is_refused() => MessageAssert.Verify(
        $"tls.files.certificate: {_directory}/a.crt: ... {Node} ... [certificate-hosts]",
        Assert.Single(ErrorsOf(_authority.Issue("a", days: 30, Service))));

    [Fact]
    public void An_expired_certificate_is_refused() => MessageAssert.Contains(
        $"tls.files.certificate: {_directory}/a.crt: ... [certificate-not-current]",
        Assert.Single(ErrorsOf(_authority.Issue("a", days: -1, Node, Service))));

    [Fact]
    public void A_certificate_from_another_CA_is_refused_with_its_issuer() => MessageAssert.Contains(
        $"tls.files.authority: {_directory}/b-ca.crt: ... {_directory}/a.crt ... CN=authority ... [wrong-ca]",
        Assert.Single(ErrorsOf(_authority.Issue("a", days: 30, Node, Service) with { Authority = _other.Issue("b", days: 30, Node).Authority })));

    [Fact]
    public void A_key_of_another_certificate_is_refused() => MessageAssert.Verify(
        $"tls.files.key: {_directory}/b.key: ... {_directory}/a.crt ... [key-mismatch]",
        Assert.Single(ErrorsOf(_authority.Issue("a", days: 30, Node, Service) with { Key = _authority.Issue("b", days: 30, Node).Key })));

    [Theory]
    [InlineData(ClientCertificates.None, false, null)]
    [InlineData(ClientCertificates.None, true, "cluster")]
    [InlineData(ClientCertificates.Optional, false, "tls.clientCertificates")]
    public void A_certificate_for_server_use_is_refused_only_where_nodes_show_it_as_clients(ClientCertificates clients, bool isCluster, string? reason)
    {
        _authority.Usage = TestAuthority.ServerAuth;
        var tls = TlsOf(_authority.Issue("a", days: 30, Node)) with { ClientCertificates = clients };

        var errors = CertificateRules.Validate(tls, [Node], isCluster, TimeProvider.System).ToList();

        if (reason is null)
            Assert.Empty(errors);
        else
            MessageAssert.Contains($"{reason} ... clientAuth ... [certificate-usage]", Assert.Single(errors).Describe());
    }

    [Fact]
    public void Bundles_and_chains_are_accepted_in_any_order()
    {
        using var intermediate = new TestAuthority(_directory.FullName, isIntermediate: true);
        var files = intermediate.Issue("a", days: 30, Node, Service);
        var unrelated = File.ReadAllText(_other.Issue("b", days: 30, Node).Authority);
        var signer = File.ReadAllText(files.Authority);
        File.WriteAllText(files.Authority, unrelated + signer);
        File.WriteAllText(files.Certificate, signer + File.ReadAllText(files.Certificate));
        Assert.Empty(ErrorsOf(files));

        File.WriteAllText(files.Authority, unrelated);
        MessageAssert.Contains("[wrong-ca]", Assert.Single(ErrorsOf(files)));
    }

    [Fact]
    public void A_certificate_that_only_claims_the_intermediate_as_its_issuer_is_refused()
    {
        using var intermediate = new TestAuthority(_directory.FullName, isIntermediate: true);
        var files = intermediate.Issue("a", days: 30, Node, Service);
        using var certificate = X509Certificate2.CreateFromPem(File.ReadAllText(files.Certificate));
        var forged = certificate.RawData;
        forged[^1] ^= 1;
        File.WriteAllText(files.Certificate, PemEncoding.WriteString("CERTIFICATE", forged));

        MessageAssert.Contains("[wrong-ca]", Assert.Single(ErrorsOf(files)));
    }

    [Theory]
    [InlineData("encrypted key", "tls.files.key ... openssl pkey ... [key-encrypted]")]
    [InlineData("legacy encrypted key", "tls.files.key ... [key-encrypted]")]
    [InlineData("DER key", "tls.files.key ... DER ... openssl pkey ... [not-a-key]")]
    [InlineData("PFX key", "tls.files.key ... PFX ... -nocerts ... [not-a-key]")]
    [InlineData("public key", "tls.files.key ... PUBLIC KEY ... [not-a-key]")]
    [InlineData("certificate as key", "tls.files.key ... swapped ... [not-a-key]")]
    [InlineData("cut key", "tls.files.key ... damaged ... [not-a-key]")]
    [InlineData("empty key", "tls.files.key ... empty ... [not-a-key]")]
    [InlineData("DER certificate", "tls.files.certificate ... DER ... openssl x509 ... [not-a-certificate]")]
    [InlineData("PFX certificate", "tls.files.certificate ... PFX ... -nokeys ... [not-a-certificate]")]
    [InlineData("base64 certificate", "tls.files.certificate ... base64 ... [not-a-certificate]")]
    [InlineData("cut bundle", "tls.files.authority ... incomplete ... [not-a-certificate]")]
    [InlineData("swapped CA", "tls.files.certificate ... Swap ... [key-mismatch]")]
    [InlineData("Windows text", null)]
    [InlineData("UTF-16", null)]
    [InlineData("joined bundle", null)]
    [InlineData("one file", null)]
    public void An_error_names_what_a_file_holds_instead(string mistake, string? facts)
    {
        var files = _authority.Issue("a", days: 30, Node, Service);
        var (pem, key, ca) = (File.ReadAllText(files.Certificate), File.ReadAllText(files.Key), File.ReadAllText(files.Authority));
        var unrelated = File.ReadAllText(_other.Issue("b", days: 30, Node).Authority);
        using var certificate = X509Certificate2.CreateFromPem(pem, key);
        using var own = certificate.GetECDsaPrivateKey()!;
        static byte[] Text(string text) => Encoding.UTF8.GetBytes(text);
        static byte[] Windows(string text) => Text("\uFEFF" + text.ReplaceLineEndings("\r\n"));
        (string Path, byte[] Content)[] changes = mistake switch
        {
            "encrypted key" => [(files.Key, Text(own.ExportEncryptedPkcs8PrivateKeyPem("phrase", new(PbeEncryptionAlgorithm.Aes128Cbc, HashAlgorithmName.SHA256, 1))))],
            "legacy encrypted key" => [(files.Key, Text(key.Insert(key.IndexOf('\n', StringComparison.Ordinal), "\nProc-Type: 4,ENCRYPTED\n")))],
            "DER key" => [(files.Key, own.ExportPkcs8PrivateKey())],
            "PFX key" => [(files.Key, certificate.Export(X509ContentType.Pkcs12, "phrase"))],
            "public key" => [(files.Key, Text(own.ExportSubjectPublicKeyInfoPem()))],
            "certificate as key" => [(files.Key, Text(pem))],
            "cut key" => [(files.Key, Text(key.Remove(40, 8)))],
            "empty key" => [(files.Key, [])],
            "DER certificate" => [(files.Certificate, certificate.RawData)],
            "PFX certificate" => [(files.Certificate, certificate.Export(X509ContentType.Pkcs12, "phrase"))],
            "base64 certificate" => [(files.Certificate, Text(Convert.ToBase64String(Text(pem))))],
            "cut bundle" => [(files.Authority, Text(ca + unrelated[..100]))],
            "swapped CA" => [(files.Certificate, Text(ca)), (files.Authority, Text(pem))],
            "Windows text" => [(files.Certificate, Windows(pem)), (files.Key, Windows(key)), (files.Authority, [.. Windows(unrelated), .. Windows(ca)])],
            "UTF-16" => [(files.Certificate, Encoding.Unicode.GetBytes("\uFEFF" + pem))],
            "joined bundle" => [(files.Authority, Text(unrelated.TrimEnd() + ca))],
            _ => [(files.Certificate, Text(key + pem)), (files.Key, Text(pem + key))],
        };
        foreach (var (path, content) in changes)
            File.WriteAllBytes(path, content);

        if (facts is null)
            Assert.Empty(ErrorsOf(files));
        else
            MessageAssert.Contains(facts, Assert.Single(ErrorsOf(files)));
    }

    [Fact]
    public void A_Secret_must_be_readable_as_it_is()
    {
        var files = _authority.Issue("a", days: 30, Node);
        static PemFile Entry(string file, string start = "") => new("tls.source", file, Encoding.UTF8.GetBytes(start + File.ReadAllText(file)));
        string? CodeOf(PemFile certificate) => new CertificateInspection(certificate, Entry(files.Key), Entry(files.Authority)) { IsMounted = true }
            .FindErrors(DateTimeOffset.UtcNow).SingleOrDefault()?.Code;

        Assert.Null(CodeOf(Entry(files.Certificate)));
        Assert.Equal("pem-encoding", CodeOf(Entry(files.Certificate, "\uFEFF")));
        Assert.Equal("not-a-certificate", CodeOf(Entry(files.Certificate, File.ReadAllText(files.Authority))));
    }

    [Fact]
    public void A_certificate_that_is_not_valid_yet_is_not_called_expired()
    {
        var earlier = new Microsoft.Extensions.Time.Testing.FakeTimeProvider(DateTimeOffset.UtcNow.AddDays(-3));

        var errors = CertificateRules.Validate(TlsOf(_authority.Issue("a", days: 30, Node)), [Node], earlier);

        MessageAssert.Contains("not valid before ... [certificate-not-current]", Assert.Single(errors).Describe());
    }

    [Fact]
    public void An_expired_CA_is_refused_only_if_the_chain_uses_it()
    {
        using var ended = new TestAuthority(_directory.FullName, days: -1);
        var (used, unused) = (ended.Issue("a", days: 30, Node, Service), _authority.Issue("b", days: 30, Node, Service));
        File.WriteAllText(unused.Authority, File.ReadAllText(used.Authority) + File.ReadAllText(unused.Authority));

        MessageAssert.Contains("tls.files.authority ... CN=authority ... expired ... [certificate-not-current]", Assert.Single(ErrorsOf(used)));
        Assert.Empty(ErrorsOf(unused));
    }

    [Fact]
    public void A_key_that_others_may_read_is_refused_with_the_command()
    {
        var files = _authority.Issue("a", days: 30, Node, Service);
        File.SetUnixFileMode(files.Key, UnixFileMode.UserRead | UnixFileMode.GroupRead);
        MessageAssert.Verify($"tls.files.key: {files.Key}: ... chmod 600 {files.Key} ... [key-file-permissions]", Assert.Single(ErrorsOf(files)));
    }

    [Fact]
    public void Missing_and_invalid_certificate_files_are_reported_together()
    {
        var files = _authority.Issue("a", days: 30, Node, Service);
        var errors = ErrorsOf(files with { Certificate = files.Key, Authority = $"{_directory}/nobody" });
        Assert.Equal(2, errors.Count);
        MessageAssert.Contains("tls.files.authority: ... [file-unreadable]", errors[0]);
        MessageAssert.Verify("tls.files.certificate: ... [not-a-certificate]", errors[1]);
    }

    [Fact]
    public async Task A_users_program_gets_the_same_certificate_errors()
    {
        var files = _authority.Issue("a", days: 30, Service);
        var refused = await Assert.ThrowsAnyAsync<Exception>(
            () => Deployed.Of(new StandaloneTopology(), new() { Tls = new() { Enabled = true, Issuer = TlsIssuer.Files, Files = files } }));
        Assert.Contains("orders.Settings.Tls.Files.Certificate", refused.ToString(), StringComparison.Ordinal);
        MessageAssert.Contains("127.0.0.1, localhost ... [certificate-hosts]", refused.ToString());
    }

    private static TlsSettings TlsOf(TlsFiles files) => new() { Enabled = true, Issuer = TlsIssuer.Files, Files = files };

    private static List<string> ErrorsOf(TlsFiles files) =>
        [.. CertificateRules.Validate(TlsOf(files), [Node, Service], TimeProvider.System).Select(e => e.Describe())];
}
