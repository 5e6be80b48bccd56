using System.Collections.Immutable;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>The resources for settings that teams bring from Compose files, Helm values and redis.conf.</summary>
public sealed class ExistingSetupTests
{
    [Theory]
    [InlineData(false, "orders-node-0")]
    [InlineData(true, "orders-loopback")]
    public async Task The_container_that_owns_the_addresses_joins_the_existing_network(bool loopback, string container)
    {
        var platform = new DockerPlatform { ExistingNetwork = "shop_default", Alias = "redis", Loopback = loopback };
        var deployed = await Deployed.Of(new StandaloneTopology(), platform: platform.In("/", "dev"));

        var networks = deployed.Mocks.Resources.Single(resource => resource.Name == container).Inputs["networksAdvanced"];
        Assert.EndsWith("name: dev-orders, aliases: redis, name: shop_default", GraphText.Of(networks), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cache_has_no_data_claims_and_keeps_its_label_and_scrape_interval()
    {
        const string PartOf = "app.kubernetes.io/part-of";
        var platform = new KubernetesPlatform
        {
            Storage = new() { Ephemeral = true },
            Labels = Text.Add(PartOf, "shop"),
            Scrape = ScrapeBy.PodMonitor,
            ScrapeInterval = TimeSpan.FromMinutes(1),
        };
        var settings = Monitored with { Persistence = new() { Mode = PersistenceMode.None } };
        var deployed = await Deployed.Of(new SentinelTopology(), settings, platform: platform);

        var sets = Manifests(deployed, "StatefulSet").ToList();
        var facts = sets.Select(Operations.StatefulSetFacts.Of).OrderBy(set => set.Kind);
        Assert.Equal([(true, false), (false, true)], facts.Select(set => (set.IsEphemeral, set.Size.HasValue)));
        Assert.All(sets, set => Assert.Equal("shop", (string?)set["spec"]!["template"]!["metadata"]!["labels"]![PartOf]));
        Assert.Equal("60s", (string?)Manifests(deployed, "PodMonitor").Single()["spec"]!["podMetricsEndpoints"]![0]!["interval"]);

        ImmutableArray<Operations.StatefulSetFacts> live = [.. facts];
        var withClaims = new Operations.KubernetesNeeds(platform.Storage.Size, platform.Storage.SentinelSize);
        Assert.Equal("ephemeral-change", Assert.Single(new Operations.StorageRules(new(live), live, withClaims).Errors()).Code);
        Assert.Empty(new Operations.StorageRules(new(live), live, withClaims with { IsEphemeral = true }).Errors());
    }

    [Fact]
    public async Task A_Sentinel_cache_can_have_no_claims_but_cannot_get_or_lose_them_later()
    {
        var platform = new KubernetesPlatform { Storage = new() { Ephemeral = true, EphemeralSentinels = true } };
        var deployed = await Deployed.Of(new SentinelTopology(), Azure.AzureSamples.WithoutPersistence, platform: platform);

        ImmutableArray<Operations.StatefulSetFacts> live = [.. Manifests(deployed, "StatefulSet").Select(Operations.StatefulSetFacts.Of)];
        Assert.Equal([(true, false), (true, false)], live.Select(set => (set.IsEphemeral, set.Size.HasValue)));

        var needs = new Operations.KubernetesNeeds(platform.Storage.Size, platform.Storage.SentinelSize) { IsEphemeral = true };
        var error = Assert.Single(new Operations.StorageRules(new(live), live, needs).Errors());
        Assert.Equal(("platform.storage.ephemeralSentinels", "ephemeral-change"), (error.Path, error.Code));
        Assert.Empty(new Operations.StorageRules(new(live), live, needs with { HasEphemeralSentinels = true }).Errors());
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void Sentinels_without_claims_need_sentinels_and_a_cache(bool hasSentinels, bool isCache)
    {
        var platform = new KubernetesPlatform { Storage = new() { Ephemeral = isCache, EphemeralSentinels = true } };
        RedisTopology topology = hasSentinels ? new SentinelTopology() : new ReplicationTopology();

        var error = Assert.Single(platform.Validate(topology, Azure.AzureSamples.WithoutPersistence));

        Assert.Equal(("platform.storage.ephemeralSentinels", "needs-other-setting"), (error.Path, error.Code));
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(1, true)]
    [InlineData(2, true)]
    public void Only_a_managed_service_can_have_one_or_two_shards(int shards, bool isAccepted)
    {
        IEnumerable<string> PathsOn(RedisPlatform platform) => DeploymentRules
            .Validate("cache", new ClusterTopology { Shards = shards }, platform, Azure.AzureSamples.WithoutPersistence)
            .Select(error => error.Path);

        Assert.Equal(isAccepted ? "" : "topology.shards", string.Concat(PathsOn(Azure.AzureSamples.Cache)));
        Assert.Equal(isAccepted ? "" : "topology.shards", string.Concat(PathsOn(Azure.AzureSamples.Managed)));
        Assert.Equal("topology.shards", Assert.Single(PathsOn(new KubernetesPlatform())));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("an old client")]
    public void A_plain_text_port_gets_a_warning_and_needs_a_waiver_in_production(string? reason)
    {
        var (topology, platform) = (Azure.AzureSamples.Replicated, Azure.AzureSamples.Cache with { AllowPlainText = true });
        var settings = Azure.AzureSamples.Small with { Waivers = new() { Tls = reason } };

        var errors = ProductionRules.Validate(new("cache", topology, platform, settings));

        Assert.Equal(reason is null ? "platform.allowPlainText" : "", string.Concat(errors.Select(error => error.Path)));
        Assert.Contains(platform.Advise(topology, settings), advice => advice is { Path: "platform.allowPlainText", IsWarning: true });
    }

    [Theory]
    [InlineData("redis:4", true)]
    [InlineData("docker.io/library/redis:6.2.14-alpine", true)]
    [InlineData("registry.example.com:5000/bitnami/redis:5.0@sha256:0123", true)]
    [InlineData("redis/redis-stack-server:6.2.6-v19", true)]
    [InlineData("redis:7.0", false)]
    [InlineData("redis:20260101", false)]
    [InlineData("redis:5000/valkey:9.1", false)]
    [InlineData("registry.example.com/cache:4", false)]
    public void An_image_before_Redis_7_gets_a_warning(string image, bool isTooOld) => Assert.All(
        new RedisPlatform[] { new KubernetesPlatform { Image = image }, new DockerPlatform { Image = image } },
        platform => Assert.Equal(isTooOld, HasAdvice(platform, new(), "[image-too-old]")));

    [Fact]
    public void Networks_that_may_be_meant_for_pods_get_a_note_about_Cilium()
    {
        const string Code = "[allow-misses-pods]";
        var settings = new RedisSettings { Networking = new() { Allow = ["10.244.0.0/16"] } };

        Assert.True(HasAdvice(new KubernetesPlatform(), settings, Code));
        Assert.False(HasAdvice(new KubernetesPlatform(), new(), Code));
        Assert.False(HasAdvice(new KubernetesPlatform { NetworkPolicy = new() { ClientNamespaces = ["shop"] } }, settings, Code));
        Assert.False(HasAdvice(new KubernetesPlatform { Service = new() { Type = ServiceAccess.LoadBalancer } }, settings, Code));
    }

    [Theory]
    [InlineData("hash-max-ziplist-entries", "64", "hash-max-listpack-entries 64")]
    [InlineData("slave-read-only", "yes", "")]
    [InlineData("repl-backlog-size", "1048576", "")]
    [InlineData("maxmemory-policy", "noeviction", "")]
    [InlineData("databases", "16", "")]
    public async Task An_old_name_is_translated_and_a_default_changes_nothing(string name, string value, string added)
    {
        var plain = await Deployed.Of(new ClusterTopology());
        var copied = await Deployed.Of(new ClusterTopology(), new() { Directives = new RedisSettings().Directives.Entries.Add(name, value) });

        var difference = copied.Redis.Plan.Nodes[0].Directives.Except(plain.Redis.Plan.Nodes[0].Directives);
        Assert.Equal(added, string.Concat(difference.Select(directive => $"{directive.Name} {directive.Value}")));
    }

    [Fact]
    public async Task Verification_gets_only_the_waivers_that_apply()
    {
        var settings = new RedisSettings { Waivers = new() { Replicas = "a cache", Auth = "unused" }, Tls = new() { Because = "a mesh" } };
        var deployed = await Deployed.Of(new StandaloneTopology(), settings);

        var running = await Deployed.Value(deployed.Redis.Running);
        Assert.Equal(["replicas: a cache", "tls: a mesh"], running.Waivers!.Select(waiver => $"{waiver.Key}: {waiver.Value}"), StringComparer.Ordinal);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("users can sign in again")]
    public void A_Standard_cache_can_be_production_with_a_waiver(string? reason)
    {
        var topology = Azure.AzureSamples.Replicated;
        var platform = Azure.AzureSamples.Cache with { Sku = "Standard_C1" };
        var settings = Azure.AzureSamples.WithoutPersistence with { Waivers = new() { Persistence = reason } };

        var errors = platform.Validate(topology, settings).Concat(ProductionRules.Validate(new("cache", topology, platform, settings)));

        Assert.Equal(reason is null ? "persistence.mode" : "", string.Concat(errors.Select(error => error.Path)));
        Assert.Equal(reason, ProductionRules.WaiversOf(topology, platform, settings)?["persistence"]);
    }

    [Fact]
    public void A_module_category_gives_the_default_user_no_administrative_commands() => Assert.Equal(
        AclUsers.OwnRules(NodeKind.Data, monitored: false, new() { DefaultCommands = ["+ft._list"] }),
        AclUsers.OwnRules(NodeKind.Data, monitored: false, new() { DefaultCommands = ["+ft._list", "+@search"] }));

    [Fact]
    public void A_disabled_command_wins_over_a_grant_to_the_default_user() => Assert.Contains(
        "+keys +flushall -flushall\n",
        AclUsers.OwnRules(NodeKind.Data, monitored: false, new() { DefaultCommands = ["+KEYS", "+flushall"], DisabledCommands = ["flushall"] }),
        StringComparison.Ordinal);

    private static bool HasAdvice(RedisPlatform platform, RedisSettings settings, string code) =>
        platform.AllAdvice(new StandaloneTopology(), settings).Any(advice => advice.Message.EndsWith(code, StringComparison.Ordinal));
}
