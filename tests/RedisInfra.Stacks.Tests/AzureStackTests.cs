using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using Pulumi;
using Pulumi.Testing;
using Pulumi.Utilities;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>Azure settings in stack files, and the Pulumi program that deploys them.</summary>
[Collection("process environment")]
public sealed class AzureStackTests
{
    private const string Network =
        """ "network": { "subnet": "/subscriptions/0/resourceGroups/n/providers/Microsoft.Network/virtualNetworks/hub/subnets/redis" } """;

    private const string Managed = $$"""
        { "platform": { "kind": "azure-managed-redis", "location": "westeurope", {{Network}}, "tags": { "team": "shop" } },
          "topology": { "kind": "replication", "replicas": 1 } }
        """;

    [Fact]
    public void Azure_settings_are_read_and_their_tags_are_merged_with_the_defaults()
    {
        var config = Read(Managed, """
            { "cache": { "platform": { "sku": "Balanced_B5", "modules": ["RedisJSON"], "tags": { "stage": "test" },
              "access": { "entra": [{ "name": "app", "objectId": "6f9619ff-8b86-d011-b42d-00c04fc964ff" }] } } } }
            """);
        var platform = Assert.IsType<ManagedRedisPlatform>(Assert.Single(config.Deployments).Platform);
        Assert.Equal("Balanced_B5", platform.Sku);
        Assert.Equal(ManagedModule.RedisJson, Assert.Single(platform.Modules));
        Assert.Equal(["stage=test", "team=shop"], platform.Tags.Select(t => $"{t.Key}={t.Value}"));
        Assert.Equal("app", Assert.Single(platform.Access.Entra).Name);
    }

    [Fact]
    public void Unsupported_Azure_settings_are_refused_with_their_paths()
    {
        var error = Assert.Throws<SettingsException>(() => Read(Managed, """
            { "a": { "topology": { "kind": "sentinel" } },
              "b": { "auth": { "password": "a-password-of-16-characters" } },
              "c": { "platform": { "sku": "Balanced_B2", "zones": [1] } } }
            """));
        MessageAssert.Verify("redisinfra:deployments.a.topology.kind: sentinel: ... replication ... (A2)", error.Message);
        MessageAssert.Verify("redisinfra:deployments.b.auth.password: ... [unsupported-on-platform]", error.Message);
        MessageAssert.Verify("redisinfra:deployments.c.platform.sku: Balanced_B2: ", error.Message);
        MessageAssert.Verify("redisinfra:deployments.c.platform.zones: ... [unknown-key]", error.Message);
    }

    [Fact]
    public void Azure_advice_has_the_full_setting_path()
    {
        var advice = Read(Managed, """{ "cache": { "topology": { "kind": "replication", "replicas": 1 }, "tls": { "enabled": false } } }""").Advice;
        Assert.Equal("redisinfra:deployments.cache.tls.enabled", Assert.Single(advice).Path);
    }

    [Fact]
    public void Deployments_in_one_network_need_a_shared_DNS_zone_and_different_names()
    {
        var error = Assert.Throws<SettingsException>(() => Read(
            Managed, """{ "a": { "platform": { "name": "redis" } }, "b": { "platform": { "name": "redis" } } }"""));
        Assert.Contains("redisinfra:deployments.b.platform.network.dnsZone", error.Message);
        Assert.Contains("redisinfra:deployments.b.platform.name", error.Message);
        Read(Managed, """{ "a": {}, "b": { "platform": { "network": { "dnsZone": "/subscriptions/0/zones/z" } } } }""");
    }

    [Fact]
    public void Deployments_in_one_resource_group_need_a_shared_DNS_zone_even_in_different_networks()
    {
        const string Other = """ "network": { "subnet": "/subscriptions/0/resourceGroups/n/providers/Microsoft.Network/virtualNetworks/other/subnets/s" } """;
        var error = Assert.Throws<SettingsException>(() => Read(
            Managed, $$"""{ "a": { "platform": { "resourceGroup": "shared" } }, "b": { "platform": { "resourceGroup": "Shared", {{Other}} } } }"""));
        Assert.Contains("redisinfra:deployments.b.platform.network.dnsZone", error.Message);
        Read(Managed, $$"""{ "a": { "platform": { "resourceGroup": "one" } }, "b": { "platform": { "resourceGroup": "two", {{Other}} } } }""");
    }

    [Fact]
    public void AKS_settings_are_validated_and_conflict_with_a_cluster_stack()
    {
        var error = Assert.Throws<SettingsException>(() => SchemaCheckedConfig.Read(
            new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["redisinfra:cluster"] = """{ "stack": "o/p/s", "aks": { "name": "-", "location": "westeurope" } }""",
                ["redisinfra:deployments"] = """{ "a": { "topology": { "kind": "standalone" }, "platform": { "kind": "local" } } }""",
            }, FileSystem.Root, "test"));
        MessageAssert.Verify("redisinfra:cluster.aks: -: ... [conflicting-settings]", error.Message);
        MessageAssert.Verify("redisinfra:cluster.aks.name: -: ... (K1)", error.Message);
    }

    [Fact, Runs(Needs.Isolation)]
    public async Task An_update_verifies_the_service_through_the_management_API()
    {
        var outputs = await Run(new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["redisinfra:defaults"] = Managed,
            ["redisinfra:deployments"] = """{ "cache": {} }""",
        });
        // The private endpoint is unreachable, and skipped checks are not counted.
        MessageAssert.Contains(
            "1 checks passed ... not verified: cache ... [private-endpoint]", await OutputUtilities.GetValueAsync((Output<string>)outputs["verification"]!));
        var running = Assert.Single(StackProgram.ReadTargets(await StackProgramTests.TargetsAsync(outputs)));
        Assert.Equal("azure-managed-redis", running.Platform);
        Assert.Equal("Running", running.Service!.Expected["database.resourceState"]);
        Assert.Contains("az rest --method get --url '/subscriptions/", running.Service.Show);
        Assert.Null(running.Service.FailPrimary);
    }

    [Fact, Runs(Needs.Isolation)]
    public async Task A_service_that_differs_from_its_plan_fails_the_update()
    {
        var error = await Assert.ThrowsAsync<RunException>(() => Run(
            new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["redisinfra:defaults"] = Managed,
                ["redisinfra:deployments"] = """{ "cache": {} }""",
            },
            "Disabled"));
        MessageAssert.Verify("cache: service: ... highAvailability ... Disabled ... Enabled", error.Message);
    }

    [Fact]
    public async Task A_created_clusters_kubeconfig_is_a_secret_output()
    {
        var outputs = await Run(new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["redisinfra:cluster"] = """{ "aks": { "location": "westeurope" } }""",
            ["redisinfra:deployments"] = """{ "cache": { "topology": { "kind": "standalone" }, "platform": { "kind": "kubernetes" } } }""",
        });
        var kubeconfig = (Output<string>)outputs["kubeconfig"]!;
        Assert.True(await Output.IsSecretAsync(kubeconfig));
        Assert.Equal("kind: Config", await OutputUtilities.GetValueAsync(kubeconfig));
    }

    [Theory]
    [InlineData("", "^not verified: cache .*platform.verificationImage")]
    [InlineData(""", "verificationImage": "verifier:1" """, "^verified in the cluster: cache ")]
    public async Task The_summary_says_why_this_machine_did_not_verify_a_deployment(string platform, string expected)
    {
        var outputs = await Run(new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["redisinfra:cluster"] = """{ "context": "test" }""",
            ["redisinfra:deployments"] = $$"""{ "cache": { "topology": { "kind": "standalone" }, "platform": { "kind": "kubernetes"{{platform}} } } }""",
        });
        Assert.Matches(expected, await OutputUtilities.GetValueAsync((Output<string>)outputs["verification"]!));
    }

    private static StackConfig Read(string defaults, string deployments) => SchemaCheckedConfig.Read(
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["redisinfra:defaults"] = defaults,
            ["redisinfra:deployments"] = deployments,
        }, FileSystem.Root, "test");

    private static async Task<IDictionary<string, object?>> Run(Dictionary<string, string> config, string highAvailability = "Enabled")
    {
        Environment.SetEnvironmentVariable("PULUMI_CONFIG", JsonSerializer.Serialize(config));
        try
        {
            var (_, outputs) = await Deployment.TestAsync(
                new AzureMocks(highAvailability),
                new TestOptions { IsPreview = false, ProjectName = "redisinfra", RootDirectory = FileSystem.Root, StackName = "test" },
                () => StackProgram.Run(RedisDeployments.OfStack));
            return outputs;
        }
        finally
        {
            Environment.SetEnvironmentVariable("PULUMI_CONFIG", null);
        }
    }

    /// <summary>Mocks a service that matches its settings, except that the test chooses its high availability.</summary>
    private sealed class AzureMocks(string highAvailability) : IMocks
    {
        private volatile bool _databaseExists;

        public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
        {
            _databaseExists |= args.Type == "azure-native:redisenterprise:Database";

            // Verification connects to the host name. On an isolated test's loopback network, nothing listens.
            var state = args.Inputs.SetItem("name", args.Inputs.GetValueOrDefault("resourceName") ?? args.Name!)
                .SetItem("hostName", "127.0.0.1").SetItem("principalId", "principal").SetItem("result", "generated");
            return Task.FromResult<(string?, object)>(($"/subscriptions/0/{args.Name}", state));
        }

        public Task<object> CallAsync(MockCallArgs args) => args.Token!.Split(':')[^1] switch
        {
            "getRedisEnterprise" when _databaseExists => Of(
                ("sku", Map(("name", "Balanced_B0"))), ("location", "West Europe"), ("highAvailability", highAvailability),
                ("provisioningState", "Succeeded"), ("resourceState", "Running")),
            "getDatabase" when _databaseExists => Of(("clusteringPolicy", "NoCluster"), ("clientProtocol", "Encrypted"), ("resourceState", "Running")),
            "readStackOutputs" => Of(("outputs", Map())),
            "listDatabaseKeys" => Of(("primaryKey", "key")),
            "listManagedClusterUserCredentials" => Of(("kubeconfigs", ImmutableArray.Create<object>(
                Map(("name", "user"), ("value", Convert.ToBase64String(Encoding.UTF8.GetBytes("kind: Config"))))))),
            _ => throw new InvalidOperationException("Status=404 Code=\"ResourceNotFound\""),
        };

        private static Task<object> Of(params (string Key, object Value)[] values) => Task.FromResult<object>(Map(values));

        private static ImmutableDictionary<string, object> Map(params (string Key, object Value)[] values) =>
            values.ToImmutableDictionary(v => v.Key, v => v.Value, StringComparer.Ordinal);
    }
}
