using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>The consent and the warnings before a stack deletes its own AKS cluster, and the volumes with it.</summary>
[Collection("process environment")]
public sealed class ClusterDeletionTests
{
    private const string Owned = """{ "aks": { "location": "westeurope", "openBecause": "a test" } }""";
    private const string Unprotected = """{ "aks": { "location": "westeurope", "openBecause": "a test", "protect": false } }""";
    private const string Consent = """{ "aksCluster": "delete-all-data" }""";
    private const string Cache = """{ "cache": {} }""";

    [Theory]
    [InlineData("{}")]
    [InlineData("""{ "cache": "unprotect" }""")]
    [InlineData("""{ "aksCluster": "unprotect" }""")]
    public void Production_keeps_the_cluster_protected_until_the_loss_of_its_data_is_confirmed(string confirm)
    {
        var error = Assert.Throws<SettingsException>(() => SchemaCheckedConfig.Read(Values(Unprotected, confirm), FileSystem.Root, "prod"));

        MessageAssert.Contains("redisinfra:cluster.aks.protect: false ... all Redis data ... aksCluster: delete-all-data ... [production-rule]", error.Message);
    }

    [Theory]
    [InlineData("prod", Unprotected, Consent, Cache, "cluster-unprotected cluster-deletion-confirmed")]
    [InlineData("dev", Unprotected, "{}", Cache, "cluster-unprotected")]
    [InlineData("prod", Owned, """{ "cache": "unprotect" }""", """{ "cache": { "platform": { "protect": false } } }""", "cluster-holds-data")]
    [InlineData("prod", Owned, "{}", Cache, "")]
    [InlineData("prod", """{ "aks": { "existing": true, "resourceGroup": "shared", "protect": false } }""", "{}", Cache, "")]
    public void Each_step_towards_a_destroy_warns_of_the_loss(string stack, string cluster, string confirm, string deployments, string codes)
    {
        var config = SchemaCheckedConfig.Read(Values(cluster, confirm, deployments), FileSystem.Root, stack);

        var warnings = config.Advice.Where(advice => advice.IsWarning && MessageAssert.Has("all Redis data", advice.Message));
        Assert.Equal(codes, string.Join(' ', warnings.Select(advice => advice.Message.Split('[')[^1].TrimEnd(']'))));
        Assert.DoesNotContain("aksCluster", config.Confirm.Keys);
    }

    [Theory]
    [InlineData("""{ "aks": { "location": "westeurope", "name": "other", "protect": false } }""", "aks.name: other")]
    [InlineData("""{ "aks": { "location": "westeurope", "resourceGroup": "redis-group" } }""", "aks.resourceGroup: redis-group")]
    [InlineData("""{ "aks": { "existing": true, "resourceGroup": "redis-group" } }""", "aks.existing: true")]
    [InlineData("""{ "context": "other" }""", "aks")]
    public async Task An_update_that_deletes_the_cluster_needs_consent(string cluster, string setting)
    {
        var previous = await UpdateAsync(Values(Owned));

        var error = await Assert.ThrowsAsync<RunException>(() => UpdateAsync(Values(cluster), previous));

        MessageAssert.Contains($"redisinfra:cluster.{setting} ... all Redis data ... aksCluster: delete-all-data ... [confirmation-required]", error.Message);
        var confirmed = await UpdateAsync(Values(cluster, Consent), previous);
        await UpdateAsync(Values(cluster), confirmed);
    }

    [Fact]
    public async Task The_data_of_a_removed_deployment_stays_only_if_the_cluster_does()
    {
        var previous = await UpdateAsync(Values(Owned, deployments: """{ "cache": {}, "old": {} }"""));

        await UpdateAsync(Values(Owned), previous);
        var error = await Assert.ThrowsAsync<RunException>(() => UpdateAsync(Values("""{ "context": "other" }""", Consent), previous));

        MessageAssert.Contains("old: ... is deleted ... [confirmation-required]", error.Message);
    }

    private static Dictionary<string, string> Values(string cluster, string confirm = "{}", string deployments = Cache) => new(StringComparer.Ordinal)
    {
        ["redisinfra:cluster"] = cluster,
        ["redisinfra:confirm"] = confirm,
        ["redisinfra:defaults"] = """
            { "topology": { "kind": "sentinel" }, "platform": { "kind": "kubernetes" }, "monitoring": { "enabled": true }, "tls": { "because": "a mesh encrypts" },
              "waivers": { "backup": "a test" } }
            """,
        ["redisinfra:deployments"] = deployments,
    };

    /// <summary>Runs the program, and returns the outputs that the guards of the next update read.</summary>
    private static async Task<ImmutableDictionary<string, object>> UpdateAsync(Dictionary<string, string> config, ImmutableDictionary<string, object>? previous = null)
    {
        Environment.SetEnvironmentVariable("PULUMI_CONFIG", JsonSerializer.Serialize(config));
        try
        {
            var (_, outputs) = await Deployment.TestAsync(
                new ClusterMocks(previous ?? []),
                new TestOptions { IsPreview = false, ProjectName = "redisinfra", RootDirectory = FileSystem.Root, StackName = "test" },
                () => StackProgram.Run(RedisDeployments.OfStack));
            var targets = JsonSerializer.Deserialize<Dictionary<string, string>>(await StackProgramTests.TargetsAsync(outputs))!;
            var saved = Map("targets", targets.ToImmutableDictionary(target => target.Key, target => (object)target.Value, StringComparer.Ordinal));
            return outputs.TryGetValue("ownedCluster", out var owned)
                ? saved.Add("ownedCluster", ((Dictionary<string, object>)owned!).ToImmutableDictionary(StringComparer.Ordinal))
                : saved;
        }
        finally
        {
            Environment.SetEnvironmentVariable("PULUMI_CONFIG", null);
        }
    }

    private static ImmutableDictionary<string, object> Map(string key, object value) => ImmutableDictionary<string, object>.Empty.Add(key, value);

    private sealed class ClusterMocks(ImmutableDictionary<string, object> previous) : IMocks
    {
        public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args) =>
            Task.FromResult<(string?, object)>((args.Name, args.Inputs.SetItem("name", args.Name!).SetItem("result", "generated")));

        public Task<object> CallAsync(MockCallArgs args) => Task.FromResult<object>(args.Token!.Split(':')[^1] switch
        {
            "readStackOutputs" => Map("outputs", previous),
            "listManagedClusterUserCredentials" =>
                Map("kubeconfigs", ImmutableArray.Create<object>(Map("value", Convert.ToBase64String(Encoding.UTF8.GetBytes("kind: Config"))))),
            _ => throw new InvalidOperationException("Status=404 Code=\"ResourceNotFound\""),
        });
    }
}
