using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Engine;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Proving;

/// <summary>Which stacks a proof allows to be promoted, and each reason for a refusal.</summary>
public sealed class PromotionTests
{
    private const string Commit = "9d91970e3b1f";
    private const string Version = "1.0.0+9d91970";

    private const string Proven = """
        { "cache": {
            "topology": { "kind": "sentinel", "replicas": 1 }, "platform": { "kind": "docker", "image": "redis:8.8.6" },
            "memory": { "limit": "256Mi", "policy": "allkeys-lru" }, "persistence": { "mode": "aof" }, "tls": { "enabled": true, "minimumVersion": "1.3", "clientCertificates": "required" },
            "modules": ["/opt/search.so"], "auth": { "disabledCommands": ["eval"], "users": { "shop": { "keys": ["shop:*"] } } } } }
        """;

    private static readonly DateTimeOffset s_now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly Proof s_proof = new()
    {
        Stack = "dev",
        Commit = Commit,
        Version = Version,
        At = s_now.AddHours(-1),
        Settings = SettingsOf(Read(Proven)),
        Report = JsonNode.Parse("""{ "passed": true, "deployments": { "cache": { "drills": [{ "name": "crash", "status": "passed" }] } } }""")!,
    };

    public static TheoryData<string, string> Promotable { get; } = new()
    {
        { "\"256Mi\"", "\"4Gi\"" },
        { "\"replicas\": 1", "\"replicas\": 2, \"sentinels\": 5" },
        { "\"mode\": \"aof\"", "\"mode\": \"both\", \"fsync\": \"always\"" },
        { "\"docker\", \"image\": \"redis:8.8.6\"", "\"kubernetes\"" }, // the same image by default
        { "[\"eval\"]", "[\"eval\", \"keys\"]" },
        { "/opt/search.so", "/usr/lib/search.so" },
        { "[\"shop:*\"]", "[\"shop:*\"], \"password\": \"abcdefghijklmnopqrstuvwxyz\"" },
        { "[\"shop:*\"]", "[\"shop:*\"], \"rotation\": 2" },
        { ", \"users\": { \"shop\": { \"keys\": [\"shop:*\"] } }", "" },
        { "\"allkeys-lru\" }", "\"allkeys-lru\" }, \"networking\": { \"port\": 7000 }" },
    };

    public static TheoryData<string, string, string> Unproven { get; } = new()
    {
        { "\"sentinel\", \"replicas\": 1", "\"replication\"", "cache.topology.kind: ... sentinel ... replication" },
        { "redis:8.8.6", "redis:8.0.2", "cache.platform.image: ... redis:8.8.6" },
        { "allkeys-lru", "noeviction", "cache.memory.policy" },
        { "\"mode\": \"aof\"", "\"mode\": \"rdb\"", "cache.persistence.mode: ... aof ... rdb" },
        { "\"mode\": \"aof\"", "\"mode\": \"aof\", \"fsync\": \"no\"", "cache.persistence.fsync: ... everysec ... no" },
        { "\"enabled\": true, \"minimumVersion\": \"1.3\", \"clientCertificates\": \"required\"", "\"enabled\": false", "cache.tls.enabled" },
        { "\"1.3\"", "\"1.2\"", "cache.tls.minimumVersion" },
        { "\"required\"", "\"optional\"", "cache.tls.clientCertificates" },
        { "\"docker\", \"image\": \"redis:8.8.6\"", "\"local\"", "cache.platform.image: ... redis:8.8.6" },
        { "\"auth\": { \"disabledCommands\": [\"eval\"], \"users\": { \"shop\": { \"keys\": [\"shop:*\"] } } }", "\"auth\": { \"enabled\": false }", "cache.auth.enabled" },
        { "[\"eval\"]", "[]", "cache.auth.disabledCommands" },
        { "/opt/search.so", "/opt/json.so", "cache.modules: ... /opt/search.so ... /opt/json.so" },
        { "[\"shop:*\"]", "[\"*\"]", "cache.auth.users.shop.keys" },
        { "\"keys\": [\"shop:*\"]", "\"keys\": [\"shop:*\"], \"commands\": \"read\"", "cache.auth.users.shop.commands" },
        { "\"cache\"", "\"other\"", "other: ... dev ... [deployment-not-proven]" },
    };

    public static TheoryData<string, string> Damaged { get; } = new()
    {
        { "stack", "test ... dev ... [proof-of-other-stack]" },
        { "failed", "[proof-failed]" },
        { "old", "25 ... 24 ... --max-age ... [proof-too-old]" },
        { "future", "[proof-in-future]" },
        { "commit", $"0000000 ... {Commit} ... [proof-of-other-commit]" },
        { "version", "0.9.0 ... [proof-of-other-version]" },
        { "restored", "[failover-not-proven]" },
        { "undrilled", "[failover-not-proven]" },
    };

    private const string ProvenService = """
        { "cache": { "topology": { "kind": "replication", "replicas": 1 }, "memory": { "limit": "1Gi" },
            "platform": { "kind": "azure-managed-redis", "location": "westeurope", "modules": ["RedisJSON"], "access": { "keys": false, "entra": [{ "name": "shop", "objectId": "11111111-1111-1111-1111-111111111111" }] },
              "network": { "subnet": "/subscriptions/1/resourceGroups/net/providers/Microsoft.Network/virtualNetworks/hub/subnets/dev" } } } }
        """;

    public static TheoryData<string, string, string> OfServices { get; } = new()
    {
        { "westeurope", "northeurope", "" },
        { "/subnets/dev", "/subnets/prod", "" },
        { "11111111-", "22222222-", "" },
        { "\"1Gi\"", "\"12Gi\"", "" },
        { "\"RedisJSON\"", "\"RedisBloom\"", "cache.platform.modules: ... RedisJSON ... RedisBloom" },
        { "\"keys\": false", "\"keys\": true", "cache.platform.access.keys: ... false ... true" },
        { "\"subnet\"", "\"publicAccess\": true, \"subnet\"", "cache.platform.network.publicAccess" },
        { "\"modules\"", "\"clusteringPolicy\": \"EnterpriseCluster\", \"modules\"", "cache.platform.clusteringPolicy" },
    };

    [Fact]
    public void Unchanged_settings_can_be_promoted() => Assert.Empty(Evaluate(s_proof, Proven).Refusals);

    [Theory, MemberData(nameof(Promotable))]
    public void Sizes_locations_and_names_may_differ(string written, string replacement)
    {
        var promotion = Evaluate(s_proof, Replaced(written, replacement));
        Assert.Empty(promotion.Refusals);
        Assert.NotEmpty(promotion.Differences["cache"]);
    }

    [Fact]
    public void A_users_namespaces_need_no_proof()
    {
        var onKubernetes = Replaced("\"docker\"", "\"kubernetes\"");
        var next = onKubernetes.Replace("[\"shop:*\"]", "[\"shop:*\"], \"namespaces\": [\"shop\", \"web\"]", StringComparison.Ordinal);

        Assert.Empty(Evaluate(s_proof, next).Refusals);
    }

    [Theory]
    [InlineData("8.8.0", null, true)]
    [InlineData("7.2.17", "7.2.17", true)]
    [InlineData("7.2.17", null, false)] // a new stack would get the default
    [InlineData("8.8.0", "7.2.17", false)]
    public void Stacks_without_an_image_must_run_the_same_minor_version(string verified, string? deployed, bool holds)
    {
        var next = Read(Replaced(", \"image\": \"redis:8.8.6\"", ""));
        var report = Report(s => s.Replace("\"drills\"", $$""" "facts": { "servers": ["Redis {{verified}}"] }, "drills" """, StringComparison.Ordinal));
        var proof = s_proof with { Settings = SettingsOf(next), Report = report };
        next = next.With(new Dictionary<string, DeployedServer> { ["cache"] = new(DeployedServer.VersionOf($"redis:{deployed}")) });

        var refusals = StackPromotion.Evaluate(proof, "dev", Commit, Version, next, SettingsOf(next), s_now, TimeSpan.FromHours(24)).Refusals;

        Assert.Equal(holds ? 0 : 1, refusals.Length);
        Assert.All(refusals, refusal => MessageAssert.Contains("cache.platform.image: ... redis:7.2.17", refusal));
    }

    [Fact]
    public void A_single_value_equals_a_list_with_only_that_value() =>
        Assert.Empty(Evaluate(s_proof, Replaced("\"keys\": [\"shop:*\"]", "\"keys\": [\"shop:*\"], \"commands\": \"readwrite\"")).Refusals);

    [Fact]
    public void A_differing_encrypted_setting_is_refused()
    {
        const string Mode = "redisinfra:deployments.cache.persistence.mode";
        var next = Read(Replaced("\"aof\"", "\"both\""));
        var refusal = Assert.Single(StackPromotion.Evaluate(s_proof, "dev", Commit, Version, next, SettingsOf(next, Mode), s_now, TimeSpan.FromHours(24)).Refusals);
        MessageAssert.Verify("cache.persistence.mode: ... aof ... [secret] ... [encrypted-setting-differs]", refusal);
    }

    [Theory, MemberData(nameof(Unproven))]
    public void A_setting_that_the_proof_does_not_cover_is_refused(string written, string replacement, string reason) =>
        MessageAssert.Verify(reason, string.Join('\n', Evaluate(s_proof, Replaced(written, replacement)).Refusals));

    [Theory, MemberData(nameof(Damaged))]
    public void A_failed_outdated_or_mismatched_proof_is_refused(string damage, string reason)
    {
        var proof = damage switch
        {
            "stack" => s_proof with { Stack = "test" },
            "failed" => s_proof with { Report = Report(s => s.Replace("\"passed\": true", "\"passed\": false", StringComparison.Ordinal)) },
            "old" => s_proof with { At = s_now.AddHours(-25) },
            "future" => s_proof with { At = s_now.AddHours(1) },
            "commit" => s_proof with { Commit = "0000000" },
            "restored" => s_proof with { Report = Report(s => s.Replace("crash", "restore", StringComparison.Ordinal)) },
            "version" => s_proof with { Version = "0.9.0" },
            _ => s_proof with { Report = Report(s => s.Replace("\"status\": \"passed\"", "\"status\": \"failed\"", StringComparison.Ordinal)) },
        };
        MessageAssert.Verify(reason, Assert.Single(Evaluate(proof, Proven).Refusals));
    }

    [Theory, MemberData(nameof(OfServices))]
    public void A_proof_for_a_managed_service_covers_only_the_same_features(string written, string replacement, string reason)
    {
        Assert.Contains(written, ProvenService, StringComparison.Ordinal);
        var proof = s_proof with { Settings = SettingsOf(Read(ProvenService)), Report = Report(s => s.Replace("passed\" }", "notApplicable\" }", StringComparison.Ordinal)) };
        var refusals = Evaluate(proof, ProvenService.Replace(written, replacement, StringComparison.Ordinal)).Refusals;
        Assert.Equal(reason.Length == 0 ? 0 : 1, refusals.Length);
        Assert.All(refusals, refusal => MessageAssert.Verify(reason, refusal));

        var undrilled = proof with { Report = Report(s => s.Replace("crash", "restore", StringComparison.Ordinal)) };
        Assert.Contains(Evaluate(undrilled, ProvenService).Refusals, r => r.Contains("[failover-not-proven]", StringComparison.Ordinal));
    }

    [Fact]
    public void A_proof_for_self_hosted_nodes_does_not_cover_a_managed_service()
    {
        var proven = ProvenService.Replace("azure-managed-redis", "local", StringComparison.Ordinal);
        proven = $"{proven[..proven.IndexOf(", \"location\"", StringComparison.Ordinal)]} }} }} }}";
        MessageAssert.Verify(
            "cache.platform.kind: ... local ... azure-managed-redis",
            string.Join('\n', Evaluate(s_proof with { Settings = SettingsOf(Read(proven)) }, ProvenService).Refusals));
    }

    private static JsonNode Report(Func<string, string> change) =>
        JsonNode.Parse(change("""{ "passed": true, "deployments": { "cache": { "drills": [{ "name": "crash", "status": "passed" }] } } }"""))!;

    private static string Replaced(string written, string replacement)
    {
        Assert.Contains(written, Proven, StringComparison.Ordinal);
        return Proven.Replace(written, replacement, StringComparison.Ordinal);
    }

    private static StackPromotion Evaluate(Proof proof, string next) =>
        StackPromotion.Evaluate(proof, "dev", Commit, Version, Read(next), SettingsOf(Read(next)), s_now, TimeSpan.FromHours(24));

    private static ImmutableSortedDictionary<string, ImmutableSortedDictionary<string, string>> SettingsOf(StackConfig config, params string[] secrets) => SealedSettings.Of(
        new() { Values = ImmutableSortedDictionary<string, string>.Empty, SecretKeys = [], SecretPaths = [.. secrets] },
        config,
        ProofKey.Read(_ => new('k', 32)));

    private static StackConfig Read(string deployments) => StackConfig.Read(
        new Dictionary<string, string>(StringComparer.Ordinal) { ["redisinfra:deployments"] = deployments }, FileSystem.Root, "dev");
}
