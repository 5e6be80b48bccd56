using System.Text.Json.Nodes;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>The backup pod and the exporter get only the secrets that they need.</summary>
public sealed class MountedSecretsTests
{
    private static readonly TlsSettings s_external = new() { Enabled = true, Issuer = TlsIssuer.CertManager, Source = "team" };

    [Fact]
    public async Task By_default_neither_gets_a_private_key_or_an_application_password()
    {
        var deployed = await AllPods.DeployAsync(AllPods.Platform);
        var pods = AllPods.TemplatesOf(deployed);

        Assert.Equal("operator replication ca.crt", FilesOf(pods["backup"], "passwords"));
        Assert.DoesNotContain(pods["backup"].List("volumes"), volume => (string?)volume["name"] == "applications");
        Assert.DoesNotMatch("password|--certificates", ArgumentsOf(pods["backup"], "backup"));
        Assert.Equal("ca.crt", FilesOf(pods["data"], "certificate"));
        Assert.DoesNotContain("tls-client", ArgumentsOf(pods["sentinel"], "exporter"), StringComparison.Ordinal);

        var json = (string)Manifests(deployed, "Secret").Select(secret => secret["stringData"]?["targets.json"]).Single(file => file is not null)!;
        var targets = RunningDeployment.FromJson(json);
        Assert.NotNull(targets.OperatorPassword);
        Assert.NotNull(targets.Certificates!.Authority);
        Assert.All([targets.Password, targets.Users!["shop"].Password, targets.Certificates.Key], Assert.Null);
        Assert.Matches("--password .*/default --user-password shop=.* --certificates", ArgumentsOf(pods["verification"], "verification"));
    }

    [Theory]
    [InlineData(ClientCertificates.Optional, "ca.crt")]
    [InlineData(ClientCertificates.Required, "tls.crt tls.key ca.crt")]
    [InlineData(ClientCertificates.None, "ca.crt")]
    public async Task The_backup_pod_gets_the_key_only_for_client_certificates(ClientCertificates clients, string files)
    {
        var platform = AllPods.Platform;
        var settings = AllPods.Settings with { Tls = s_external with { ClientCertificates = clients } };

        var pods = AllPods.TemplatesOf(await AllPods.DeployAsync(platform, settings));

        Assert.Equal($"operator replication {files}", FilesOf(pods["backup"], "passwords"));
        Assert.Contains("--certificates", ArgumentsOf(pods["backup"], "backup"), StringComparison.Ordinal);
        Assert.Equal(clients == ClientCertificates.Required, ArgumentsOf(pods["data"], "exporter").Contains("tls.key", StringComparison.Ordinal));
    }

    private static string ArgumentsOf(JsonNode pod, string container) => string.Join(' ', pod.Named("containers", container).List("args"));

    private static string FilesOf(JsonNode pod, string volume) => string.Join(' ',
        from source in pod.Named("volumes", volume)["projected"]!.List("sources")
        from item in source["secret"]!.List("items")
        select item["path"]);
}
