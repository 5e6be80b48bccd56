using System.Text.Json.Nodes;
using RedisInfra.Components.Kubernetes;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>A user's <c>namespaces</c> get its connection Secret, and pass the NetworkPolicy.</summary>
public sealed class DeliveredSecretTests
{
    [Fact]
    public async Task Each_namespace_gets_the_users_variables_and_is_admitted_once()
    {
        var platform = new KubernetesPlatform { Labels = KubernetesGraph.Text, NetworkPolicy = new() { ClientNamespaces = ["web"] } };
        var deployed = await KubernetesGraph.Of("sentinel 2 3", With("shop", "web"), platform);

        var secrets = Delivered(deployed).ToList();
        Assert.Equal(["shop", "web"], secrets.Select(secret => (string)secret["metadata"]!["namespace"]!), StringComparer.Ordinal);
        var variables = await Deployed.Value(ClientView.Join(deployed.Redis.Users["shop"].Variables));
        foreach (var secret in secrets)
        {
            Assert.Equal("orders-redis-shop", (string?)secret["metadata"]!["name"]);
            Assert.Equal("shop", (string?)secret["metadata"]!["labels"]!["team"]);
            Assert.Equal(variables, secret["stringData"]!.AsObject().ToDictionary(each => each.Key, each => (string)each.Value!, StringComparer.Ordinal));
        }

        var peers = KubernetesGraph.Manifests(deployed, "NetworkPolicy").Single()["spec"]!["ingress"]![1]!["from"]!.AsArray();
        var admitted = peers.Select(peer => (string?)peer!["namespaceSelector"]?["matchLabels"]!["kubernetes.io/metadata.name"]).OfType<string>();
        Assert.Equal(["web", "shop"], admitted, StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_namespace_changes_no_pod_and_no_revision()
    {
        var (before, after) = (await KubernetesGraph.Of("sentinel 2 3", With()), await KubernetesGraph.Of("sentinel 2 3", With("shop")));

        Assert.Empty(Delivered(before));
        Assert.Equal(PodOwnersOf(before), PodOwnersOf(after));
        Assert.Equal(await RevisionOfAsync(before), await RevisionOfAsync(after));
    }

    [Theory]
    [InlineData(true, null, true)]
    [InlineData(true, "passwords", false)]
    [InlineData(false, null, false)]
    public async Task The_first_user_changes_no_pod_that_has_the_users_volume(bool keepsVolume, string? existingSecret, bool isUnchanged)
    {
        async Task<string> StatefulSetsAsync(AuthSettings auth)
        {
            var platform = new KubernetesPlatform { DeployedServer = DeployedServer.None with { KeepsUsersVolume = keepsVolume } };
            var settings = new RedisSettings { Auth = existingSecret is null ? auth : auth with { ExistingSecret = existingSecret } };
            return string.Concat(KubernetesGraph.Manifests(await KubernetesGraph.Of("sentinel 2 3", settings, platform), "StatefulSet").Select(set => set.ToJsonString()));
        }

        Assert.Equal(isUnchanged, await StatefulSetsAsync(new()) == await StatefulSetsAsync(With().Auth));
    }

    [Fact]
    public void The_record_has_the_setting_only_if_it_is_set_and_tells_its_values_apart()
    {
        static string? Recorded(RedisSettings settings) => ArgumentSettings.ToRecord(ArgumentSettings.Of(new StandaloneTopology(), "kubernetes", new KubernetesPlatform(), settings))
            .GetValueOrDefault("auth.users.shop.namespaces");

        Assert.Null(Recorded(With()));
        Assert.NotEqual(Recorded(With("shop")), Recorded(With("web")), StringComparer.Ordinal);
    }

    [Fact]
    public void A_misspelled_or_repeated_namespace_and_too_many_are_refused()
    {
        string[] most = [.. Enumerable.Range(0, DeliveredSecretRules.MaxSecrets).Select(i => $"n{i}")];

        Assert.Equal(["auth.users.shop.namespaces[1]", "auth.users.shop.namespaces[2]"], Errors(With("shop", "My Shop", "shop")).Select(e => e.Path).Order(StringComparer.Ordinal));
        Assert.Empty(Errors(With(most)));
        Assert.Equal("out-of-range", Assert.Single(Errors(With([.. most, "shop"]))).Code);
    }

    [Fact]
    public void A_Secret_that_would_lack_the_password_or_the_CA_is_refused()
    {
        var settings = With("shop");
        RedisSettings[] incomplete =
        [
            settings with { Auth = settings.Auth with { ExistingSecret = "passwords" } },
            settings with { Tls = new() { Enabled = true, Issuer = TlsIssuer.ExistingSecret, Source = "tls" } },
            settings with { Tls = new() { Enabled = true, Issuer = TlsIssuer.CertManager, Source = "ca" } },
        ];

        Assert.All(incomplete, each => Assert.Equal([("auth.users.shop.namespaces", "conflicting-settings")], Errors(each).Select(e => (e.Path, e.Code))));
        Assert.Empty(Errors(settings with { Tls = new() { Enabled = true, ClientCertificates = ClientCertificates.Required } }));
    }

    [Fact]
    public void Other_platforms_refuse_the_setting()
    {
        RedisPlatform[] platforms = [new LocalPlatform(), new DockerPlatform()];

        Assert.All(platforms, platform => Assert.Contains(
            platform.Check(new StandaloneTopology(), With("shop")), error => error is { Path: "auth.users.shop.namespaces", Code: "unsupported-on-platform" }));
    }

    private static RedisSettings With(params string[] namespaces) =>
        new() { Auth = new() { Users = { ["shop"] = new() { Keys = ["*"], Namespaces = namespaces } } } };

    private static List<SettingError> Errors(RedisSettings settings) => [.. new KubernetesPlatform().Check(new StandaloneTopology(), settings)];

    private static IEnumerable<JsonNode> Delivered(Deployed deployed) =>
        KubernetesGraph.Manifests(deployed, "Secret").Where(secret => ConnectionSecretLayout.IsDelivered(secret.AsObject()));

    private static string PodOwnersOf(Deployed deployed) => string.Concat(KubernetesGraph.PodOwners(deployed).Select(owner => owner.ToJsonString()));

    private static async Task<string> RevisionOfAsync(Deployed deployed)
    {
        var (redis, running) = (deployed.Redis, await Deployed.Value(deployed.Redis.Running));
        return new DeploymentRevision(redis.Resolved, running, await Deployed.Value(redis.Revision), new([])).Value;
    }
}
