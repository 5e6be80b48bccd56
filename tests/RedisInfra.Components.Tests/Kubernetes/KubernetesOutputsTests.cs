using System.Collections.Immutable;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Components.Tests.Azure;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>The outputs and the connection Secret with which an application is deployed beside Redis.</summary>
public sealed class KubernetesOutputsTests
{
    [Theory]
    [InlineData("standalone", "primary")]
    [InlineData("sentinel 2 3", "sentinel")]
    [InlineData("cluster 3 1", "seed")]
    public async Task The_outputs_name_every_Service_and_select_every_pod(string size, string entry)
    {
        var deployed = await KubernetesGraph.Of(size, platform: new() { Namespace = "shop" });
        var outputs = deployed.Redis.OnKubernetes();

        var services = await Deployed.Value(outputs.Services);
        Assert.Equal($"orders-{entry}", services[entry]);
        Assert.Equal(
            KubernetesGraph.Manifests(deployed, "Service").Select(service => (string)service["metadata"]!["name"]!).Order(StringComparer.Ordinal),
            services.Values.Order(StringComparer.Ordinal));
        Assert.Equal("shop", await Deployed.Value(outputs.Namespace));

        var labels = await Deployed.Value(outputs.PodLabels);
        Assert.NotEmpty(labels);
        foreach (var owner in KubernetesGraph.PodOwners(deployed))
            Assert.All(labels, label => Assert.Equal(label.Value, (string?)owner["spec"]!["template"]!["metadata"]!["labels"]![label.Key]));

        var (key, value) = Assert.Single(await Deployed.Value(outputs.ClientLabels));
        Assert.Contains(KubernetesGraph.Manifests(deployed, "NetworkPolicy"), policy => policy.ToJsonString().Contains($"\"{key}\":\"{value}\"", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_connection_Secret_holds_the_variables_and_is_replaced_when_they_change()
    {
        var (redis, mocks, options) = await DeployAsync(cache => cache.AddConnectionSecret("shop"));

        var secret = mocks.Resources.Single(resource => resource.Name == "orders-connection-shop").Inputs;
        Assert.Equal(await Deployed.Value(redis.Environment), Section(secret, "stringData").ToDictionary(e => e.Key, e => (string)e.Value, StringComparer.Ordinal));
        Assert.Equal("redis", Section(secret, "metadata")["namespace"]);
        Assert.Equal(["data"], options["orders-connection-shop"].ReplaceOnChanges);
    }

    [Fact]
    public async Task A_connection_Secret_can_have_its_own_name_namespace_and_user()
    {
        Output<string>? name = null;
        var (_, mocks, options) = await DeployAsync(
            cache => name = cache.AddConnectionSecret("reports", new() { Name = "redis", Namespace = Output.Create("reports"), User = "reader" }));

        var secret = mocks.Resources.Single(resource => resource.Name == "orders-connection-reports").Inputs;
        Assert.Equal("redis", await Deployed.Value(name!));
        Assert.Equal("reports", Section(secret, "metadata")["namespace"]);
        Assert.Equal("reader", Section(secret, "stringData")["REDIS_USERNAME"]);
        Assert.Empty(options["orders-connection-reports"].ReplaceOnChanges);
    }

    [Fact]
    public async Task An_invalid_name_and_an_unknown_user_are_reported_together()
    {
        var error = await Assert.ThrowsAsync<RunException>(() => DeployAsync(cache => cache.AddConnectionSecret("My App", new() { User = "nobody" })));

        Assert.Contains("orders.connectionSecret: My App", error.Message, StringComparison.Ordinal);
        Assert.Contains("orders.connectionSecret.user: nobody", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_platform_has_no_such_outputs()
    {
        var redis = (await Deployed.Of(new StandaloneTopology())).Redis;

        Assert.StartsWith("orders.Platform: local", Assert.Throws<InvalidOperationException>(redis.OnKubernetes).Message, StringComparison.Ordinal);
        Assert.Throws<InvalidOperationException>(redis.OnAzure);
    }

    private static IReadOnlyDictionary<string, object> Section(ImmutableDictionary<string, object> inputs, string name) => (IReadOnlyDictionary<string, object>)inputs[name];

    private static async Task<(Redis, RecordingMocks, RecordedOptions)> DeployAsync(Action<KubernetesOutputs> use)
    {
        Redis? redis = null;
        var (mocks, options) = (new RecordingMocks(), new RecordedOptions());
        var auth = new AuthSettings { Users = ImmutableSortedDictionary<string, UserSettings>.Empty.Add("reader", new() { Keys = ["*"] }) };
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, () =>
        {
            redis = new Redis("orders", new() { Topology = new SentinelTopology(), Platform = new KubernetesPlatform(), Settings = new() { Auth = auth } }, options.ForComponent());
            use(redis.OnKubernetes());
        });
        return (redis!, mocks, options);
    }
}
