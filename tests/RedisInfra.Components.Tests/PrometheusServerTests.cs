using System.Collections.Immutable;
using Pulumi;
using Pulumi.Docker;
using Pulumi.Testing;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>One Prometheus for several deployments.</summary>
public sealed class PrometheusServerTests
{
    private static readonly DockerPlatform s_docker = (DockerPlatform)new DockerPlatform().In("/", "dev");

    [Fact]
    public async Task On_Docker_Prometheus_joins_its_targets_networks_and_listens_on_loopback()
    {
        var mocks = await Run(s_docker, s_docker);
        var server = mocks.Resources.Single(r => r.Name == "metrics-server").Inputs;
        Assert.Matches("^ipv4Address: .*[.]222, name: dev-a, ipv4Address: .*[.]222, name: dev-b$", GraphText.Of(server["networksAdvanced"]));
        Assert.DoesNotContain("containerPath: /prometheus", GraphText.Of(server["volumes"]), StringComparison.Ordinal); // the image has that directory
        Assert.Equal("external: 9191, internal: 9090, ip: 127.0.0.1", GraphText.Of(server["ports"]));
        Assert.Equal("drops: ALL", GraphText.Of(server["capabilities"]));
        Assert.Contains("--storage.tsdb.retention.size=1GB", GraphText.Of(server["command"]), StringComparison.Ordinal);
        var files = GraphText.Of(mocks.Resources.Single(r => r.Name == "metrics-files").Inputs["uploads"]);
        Assert.All(["redis-dev-a", "redis-dev-b", "redis a", "redis b"], text => Assert.Contains($"\"{text}\"", files, StringComparison.Ordinal));
        Assert.DoesNotContain("secret-of", files, StringComparison.Ordinal);
        Assert.Contains("""{"scheme":"https","path_prefix":"/team","static_configs":[{"targets":["alerts.example.com:443"]}]}""", files, StringComparison.Ordinal);
    }

    [Fact]
    public async Task On_Docker_it_has_the_labels_that_every_container_has()
    {
        var labelled = s_docker with { Labels = ImmutableSortedDictionary<string, string>.Empty.Add("team", "shop") };
        var server = (await Run(labelled, labelled)).Resources.Single(r => r.Name == "metrics-server").Inputs;
        Assert.Contains("label: team, value: shop", GraphText.Of(server["labels"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Prometheus_refuses_mixed_or_unsupported_platforms()
    {
        async Task<string> Refused(params RedisPlatform[] platforms) => (await Assert.ThrowsAnyAsync<Exception>(() => Run(platforms))).Message;
        MessageAssert.Verify("b.monitoring.prometheus.enabled: true: ... [prometheus-out-of-reach]", await Refused(new LocalPlatform(), s_docker));
        MessageAssert.Verify(
            "b.monitoring.prometheus.enabled: true: ... [prometheus-out-of-reach]",
            await Refused(s_docker, s_docker with { Host = "ssh://far" }));
        MessageAssert.Verify(
            "a.monitoring.prometheus.enabled: true: ... platform.scrape: podMonitor ... [unsupported-on-platform]",
            await Refused(new KubernetesPlatform()));
        MessageAssert.Verify("Deployments: ... [missing]", await Refused());
        MessageAssert.Verify(
            "monitoring.prometheus.enabled: true: ... [unsupported-on-platform]",
            Assert.Single(PrometheusValidation.Validate(new ManagedRedisPlatform(), new() { Enabled = true }, 9090)).Describe());
    }

    /// <summary>If the server only named its networks, the engine would replace a network while the server is still attached.</summary>
    [Fact]
    public async Task On_Docker_it_depends_on_the_networks_that_it_joins()
    {
        var mocks = new RecordingMocks(preview: false);
        await RunOn(new NetworkRenamingMocks(mocks), s_docker, s_docker);
        Assert.Matches(
            "name: made-dev-a, .*name: made-dev-b$",
            GraphText.Of(mocks.Resources.Single(r => r.Name == "metrics-server").Inputs["networksAdvanced"]));
    }

    private static async Task<RecordingMocks> Run(params RedisPlatform[] platforms)
    {
        var mocks = new RecordingMocks(preview: false);
        await RunOn(mocks, platforms);
        return mocks;
    }

    private static Task RunOn(IMocks mocks, params RedisPlatform[] platforms) =>
        Deployment.TestAsync(mocks, new TestOptions { IsPreview = false, StackName = "dev" }, () =>
        {
            var deployments = platforms.Select((platform, i) => new Redis(i == 0 ? "a" : "b", new RedisArgs
            {
                Topology = new StandaloneTopology(),
                Platform = platform,
                Settings = new() { Networking = new() { Port = 7000 + i }, Monitoring = new() { Enabled = true, Port = 9121 + i } },
            }, platform is DockerPlatform { Host: { } host } ? new() { Providers = { new Provider("far", new() { Host = host }) } } : null)).ToList();
            _ = new PrometheusServer("metrics", new() { Deployments = [.. deployments], Port = 9191, Alertmanagers = ["https://alerts.example.com/team"] });
        });

    /// <summary>Gives each network another name than was requested, as a provider may.</summary>
    private sealed class NetworkRenamingMocks(RecordingMocks mocks) : IMocks
    {
        public async Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args) =>
            await mocks.NewResourceAsync(args) is var made && args.Type == "docker:index/network:Network"
                ? (made.id, ((ImmutableDictionary<string, object>)made.state).SetItem("name", $"made-{args.Inputs["name"]}"))
                : made;

        public Task<object> CallAsync(MockCallArgs args) => mocks.CallAsync(args);
    }
}
