using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.Handlers;
using RedisInfra.Engine.Handlers.Tls;
using RedisInfra.Engine.State;

namespace RedisInfra.Cli.Tests.Handlers;

/// <summary>Validates the certificates of the <c>tls:*</c> handlers with .NET's X509Chain.</summary>
public sealed class TlsTests
{
    [Fact]
    public async Task A_certificate_chains_to_the_CA_and_covers_its_hosts_as_server_and_client()
    {
        var (ca, leaf) = await CreateChainAsync();
        using var chain = new X509Chain { ChainPolicy = { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck } };
        using var root = X509Certificate2.CreateFromPem(ca);
        using var certificate = X509Certificate2.CreateFromPem((string)leaf.Outputs["certPem"]!);
        chain.ChainPolicy.CustomTrustStore.Add(root);
        chain.ChainPolicy.ApplicationPolicy.Add(new Oid("1.3.6.1.5.5.7.3.1"));
        chain.ChainPolicy.ApplicationPolicy.Add(new Oid("1.3.6.1.5.5.7.3.2"));
        Assert.True(chain.Build(certificate), string.Join(", ", chain.ChainStatus.Select(s => s.StatusInformation)));
        Assert.True(certificate.MatchesHostname("db.example.com"));
        Assert.True(certificate.MatchesHostname("127.0.0.1"));
        Assert.False(certificate.MatchesHostname("other.example.com"));
    }

    [Theory]
    [InlineData(99, true)]
    [InlineData(101, false)]
    public async Task A_certificate_is_renewed_before_it_expires(int hours, bool isUnchanged)
    {
        var (_, leaf) = await CreateChainAsync();
        var later = new CertificateHandler(new FakeTimeProvider(DateTimeOffset.UtcNow.AddHours(hours)), RandomNumberGenerator.Create());
        var probe = await later.ProbeAsync(Resource("locallySignedCert:LocallySignedCert", Leaf("", "", "")) with { Outputs = leaf.Outputs });
        Assert.Equal(isUnchanged, !probe.HasDrifted);
    }

    [Fact]
    public async Task An_unknown_key_usage_is_refused()
    {
        var refused = await Assert.ThrowsAsync<OperationException>(async () => await CreateAsync(
            new CertificateHandler(TimeProvider.System, RandomNumberGenerator.Create()), "selfSignedCert:SelfSignedCert",
            new() { ["privateKeyPem"] = await KeyAsync(), ["subject"] = new JsonObject { ["commonName"] = "x" }, ["allowedUses"] = new JsonArray("timestamping"), ["validityPeriodHours"] = 1L }));
        Assert.Contains("timestamping", refused.Message, StringComparison.Ordinal);
    }

    private static async Task<(string Authority, OperationResult Leaf)> CreateChainAsync()
    {
        var signing = new CertificateHandler(TimeProvider.System, RandomNumberGenerator.Create());
        var (caKey, key) = (await KeyAsync(), await KeyAsync());
        var ca = await CreateAsync(signing, "selfSignedCert:SelfSignedCert", new()
        {
            ["privateKeyPem"] = caKey,
            ["subject"] = new JsonObject { ["commonName"] = "authority" },
            ["isCaCertificate"] = true,
            ["allowedUses"] = new JsonArray("cert_signing"),
            ["validityPeriodHours"] = 1000L,
        });
        var request = await CreateAsync(new CertRequestHandler(), "certRequest:CertRequest", new()
        {
            ["privateKeyPem"] = key,
            ["subject"] = new JsonObject { ["commonName"] = "db" },
            ["dnsNames"] = new JsonArray("db.example.com"),
            ["ipAddresses"] = new JsonArray("127.0.0.1"),
        });
        var pem = (string)ca.Outputs["certPem"]!;
        return (pem, await CreateAsync(signing, "locallySignedCert:LocallySignedCert", Leaf((string)request.Outputs["certRequestPem"]!, caKey, pem)));
    }

    private static JsonObject Leaf(string request, string key, string ca) => new()
    {
        ["certRequestPem"] = request,
        ["caPrivateKeyPem"] = key,
        ["caCertPem"] = ca,
        ["allowedUses"] = new JsonArray("digital_signature", "server_auth", "client_auth"),
        ["validityPeriodHours"] = 150L,
        ["earlyRenewalHours"] = 50L,
    };

    private static async Task<string> KeyAsync() => (string)(await CreateAsync(
        new PrivateKeyHandler(), "privateKey:PrivateKey", new() { ["algorithm"] = "ECDSA", ["ecdsaCurve"] = "P256" })).Outputs["privateKeyPem"]!;

    private static Task<OperationResult> CreateAsync(ResourceHandler handler, string type, JsonObject inputs)
    {
        var resource = Resource(type, inputs);
        Assert.True(handler.Handles(resource.Key.Type));
        return handler.CreateAsync(new OperationContext(resource, _ => { }));
    }

    private static ResourceState Resource(string type, JsonObject inputs) => new()
    {
        Number = 0,
        Key = new($"tls:index/{type}", "x"),
        Status = ResourceStatus.Creating,
        Inputs = inputs,
    };
}
