using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>The TLS resources and outputs on each platform.</summary>
public sealed class TlsGraphTests
{
    private static readonly TlsSettings s_own = new() { Enabled = true, ClientCertificates = ClientCertificates.Required };

    [Theory]
    [InlineData("local", "orders-node-0")]
    [InlineData("docker", "orders-node-0")]
    [InlineData("kubernetes", "orders-nodes")]
    public async Task Applications_get_the_CA_and_a_client_certificate(string platform, string holder)
    {
        var deployed = await Of(platform, s_own);
        var redis = deployed.Redis;
        Assert.Equal("pem-of-orders-authoritypem-of-orders-authority-1", await Deployed.Value(redis.CertificateAuthority!)); // the current CA and the next
        Assert.False(await Output.IsSecretAsync(redis.CertificateAuthority!));
        Assert.Equal("key-of-orders-client", await Deployed.Value(redis.ClientKey!));
        Assert.True(await Output.IsSecretAsync(redis.ClientKey!));
        Assert.Equal((redis.ClientCertificate, redis.ClientKey), (redis.Variables["REDIS_CLIENT_CERT"], redis.Variables["REDIS_CLIENT_KEY"]));
        Assert.StartsWith("rediss://", await Deployed.Value(redis.Uri), StringComparison.Ordinal);
        Assert.Contains(",ssl=true,", await Deployed.Value(redis.ConnectionString), StringComparison.Ordinal);
        Assert.Equal("true", await Deployed.Value(redis.Variables["REDIS_TLS"]));
        Assert.Equal(await Deployed.Value(redis.CertificateAuthority!), await Deployed.Value(redis.Variables["REDIS_CA"]));
        Assert.Contains(deployed.Mocks.OfType("tls:index/locallySignedCert:LocallySignedCert"), c => c.Name == holder);
    }

    [Theory]
    [InlineData("local")]
    [InlineData("docker")]
    [InlineData("kubernetes")]
    public async Task Private_keys_appear_only_in_secret_inputs(string platform) => Assert.All(
        (await Of(platform, s_own)).Mocks.Resources.Where(
            r => !r.Type!.EndsWith(":Secret", StringComparison.Ordinal) && !r.Type.StartsWith("tls:", StringComparison.Ordinal)),
        resource => Assert.All(
            resource.Inputs.Where(i => i.Key is not ("stdin" or "uploads")),
            input => Assert.DoesNotContain("key-of", GraphText.Of(input.Value), StringComparison.Ordinal)));

    [Fact]
    public async Task An_existing_Secret_is_mounted_and_no_certificate_is_created()
    {
        var deployed = await Of("kubernetes", new() { Enabled = true, Issuer = TlsIssuer.ExistingSecret, Source = "shop-tls" });
        Assert.DoesNotContain(deployed.Mocks.Resources, r => r.Type!.StartsWith("tls:", StringComparison.Ordinal) || r.Name == "orders-certificate");
        Assert.All(
            KubernetesGraph.PodOwners(deployed),
            workload => Assert.Contains("\"name\":\"shop-tls\"", workload.ToJsonString(), StringComparison.Ordinal));
        Assert.Null(deployed.Redis.CertificateAuthority);
    }

    [Fact]
    public async Task The_cert_manager_Certificate_covers_the_Service_names()
    {
        var deployed = await Of("kubernetes", new() { Enabled = true, Issuer = TlsIssuer.CertManager, Source = "corporate" });
        var text = GraphText.Of(deployed.Mocks.OfType("kubernetes:cert-manager.io/v1:Certificate").Single().Inputs);
        Assert.Contains("*.orders-nodes.redis.svc.cluster.local", text, StringComparison.Ordinal);
        Assert.Contains("orders-sentinel.redis", text, StringComparison.Ordinal);
        Assert.Contains("corporate", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("docker", TlsIssuer.CertManager, "Settings.Tls.Issuer: certManager: ... docker ... selfSigned ... files ... [unsupported-on-platform]")]
    [InlineData("kubernetes", TlsIssuer.Files, "Settings.Tls.Issuer: files: ... kubernetes ... selfSigned ... existingSecret ... [unsupported-on-platform]")]
    public async Task An_unsupported_issuer_is_refused_with_the_supported_ones(string platform, TlsIssuer issuer, string expectedError)
    {
        var refused = await Assert.ThrowsAnyAsync<Exception>(() => Of(platform, new() { Enabled = true, Issuer = issuer, Source = "x" }));
        MessageAssert.Verify(expectedError, refused.Message);
    }

    private static Task<Deployed> Of(string platform, TlsSettings tls) => Deployed.Of(new SentinelTopology(), new() { Tls = tls }, platform: platform switch
    {
        "docker" => new DockerPlatform().In("/", "dev"),
        "kubernetes" => new KubernetesPlatform(),
        _ => null,
    });
}
