using System.Collections.Immutable;
using System.Text;
using System.Text.Json.Nodes;
using Pulumi.Testing;
using RedisInfra.Components.Docker;
using RedisInfra.Operations;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components.Tests;

/// <summary>Deployments on a daemon that hides its containers or that a context selects, and Commands that run on any operating system.</summary>
public sealed class DockerDesktopTests
{
    private const string Container = "docker:index/container:Container";

    private static readonly DockerEndpoint s_colima = new("unix:///Users/ada/.colima/default/docker.sock") { IsFromContext = true };
    private static readonly DockerPlatform s_platform = (DockerPlatform)new DockerPlatform().In("/", "dev");
    private static readonly DockerPlatform s_new = s_platform with { Site = new(s_colima, NetworkLabels: null, HidesContainers: true) };

    public static TheoryData<string> Kinds => Samples.Kinds;

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task Every_announced_address_is_published_on_loopback_by_the_container_whose_network_all_share(string kind)
    {
        var settings = new RedisSettings { Monitoring = new() { Enabled = true, Ui = new() { Enabled = true } } };
        var deployed = await Deployed.Of(Samples.Topology(kind), settings, platform: s_new);

        var plan = deployed.Redis.Plan;
        var ports = Items(Named(deployed, "orders-loopback"), "ports").Select(port => $"{port["ip"]}:{port["external"]}").ToHashSet(StringComparer.Ordinal);
        Assert.Superset(plan.Nodes.Select(node => $"{node.Address}").Append($"{plan.Exporter}").Append("127.0.0.1:8081").ToHashSet(StringComparer.Ordinal), ports);
        Assert.All(ports, port => Assert.StartsWith("127.0.0.1:", port, StringComparison.Ordinal));
        Assert.All(deployed.Mocks.OfType(Container).Where(c => !c.Inputs.ContainsKey("attach") && c.Name != "orders-loopback"), container =>
        {
            Assert.StartsWith("container:", (string)container.Inputs["networkMode"], StringComparison.Ordinal);
            Assert.Empty(container.Inputs.Keys.Intersect(["ports", "hostname", "networksAdvanced"], StringComparer.Ordinal)); // Docker refuses them
        });
    }

    [Fact]
    public async Task A_released_deployment_keeps_its_addresses_and_its_provider_on_any_daemon()
    {
        var released = s_platform with { Site = new(s_colima, ImmutableDictionary<string, string>.Empty, HidesContainers: true) };

        Assert.Equal(
            GraphText.Of(await Deployed.Of(new SentinelTopology(), platform: s_platform)), GraphText.Of(await Deployed.Of(new SentinelTopology(), platform: released)));
    }

    [Theory]
    [InlineData(8, 3, true)]
    [InlineData(3, 6, true)]
    [InlineData(3, 7, false)]
    public async Task The_shared_network_is_kept_across_images_and_machines_while_its_ports_suffice(int shards, int nextShards, bool isKept)
    {
        var first = await Deployed.Of(new ClusterTopology { Shards = shards }, platform: s_new);
        var next = await Deployed.Of(new ClusterTopology { Shards = nextShards }, platform: After(first) with { Image = "redis:9.0.0" });

        Assert.All(
            ["orders-network", "orders-loopback"],
            name => Assert.Equal(isKept, GraphText.Of(Named(first, name).Inputs) == GraphText.Of(Named(next, name).Inputs)));
    }

    [Fact]
    public async Task Shards_are_not_removed_while_the_shared_network_is_replaced()
    {
        var (four, three, monitored) = (new ClusterTopology { Shards = 4 }, new ClusterTopology(), new RedisSettings { Monitoring = new() { Enabled = true } });
        var platform = After(await Deployed.Of(four, platform: s_new));
        PlannedDeployment Describe(RedisTopology topology, RedisSettings settings) =>
            Planned.Of("orders", topology, platform, settings).Describe();
        IEnumerable<string?> Codes(PlannedDeployment next) =>
            ((DockerChangeRules)next.Rules).Validate(Describe(four, new()).ToSpec(), next.ToSpec()).Select(error => error.Code);

        Assert.Empty(Codes(Describe(three, new())));
        Assert.Equal("shard-removal-with-port-change", Assert.Single(Codes(Describe(three, monitored))));
    }

    [Theory]
    [InlineData(null, null, true)]
    [InlineData(true, null, false)]
    [InlineData(null, "127.0.0.2", false)]
    public async Task The_outputs_and_the_record_name_the_subnet_only_of_announced_container_addresses(bool? loopback, string? hostAddress, bool isNamed)
    {
        var (topology, settings) = (new StandaloneTopology(), new RedisSettings { Auth = new() { Enabled = false } });
        var platform = s_platform with { Loopback = loopback, HostAddress = hostAddress, HostPorts = hostAddress is not null };
        var redis = (await Deployed.Of(topology, settings, platform: platform)).Redis;
        var expected = isNamed ? platform.SubnetOf("orders").ToString() : null;

        var running = await Deployed.Value(redis.Running);
        var fromRecord = await platform.AccessTo(redis.Plan).ConnectAsync(Planned.Of(redis.Plan.Deployment, topology, platform, settings).Describe().ToSpec());

        Assert.Equal(expected, running.Subnet);
        Assert.Equal(expected, DeploymentSpec.Of(running).Subnet);
        Assert.Equal(expected, fromRecord!.Subnet);
    }

    [Fact]
    public void Loopback_and_a_host_address_exclude_each_other() => Assert.Equal(
        "conflicting-settings",
        Assert.Single((s_platform with { Loopback = true, HostPorts = true, HostAddress = "192.0.2.1" }).Validate(new StandaloneTopology(), new())).Code);

    [Fact]
    public async Task Only_the_Docker_resources_get_the_provider_of_the_context()
    {
        var deployed = await Deployed.Of(new StandaloneTopology(), platform: s_new);

        Assert.Equal(s_colima.Host, Named(deployed, "orders-docker").Inputs["host"]);
        Assert.All(deployed.Mocks.Resources, resource => Assert.Equal(
            resource.Type!.StartsWith("docker:", StringComparison.Ordinal), resource.Provider?.Contains("orders-docker", StringComparison.Ordinal) == true));
    }

    [Theory]
    [InlineData("npipe:////./pipe/dockerDesktopLinuxEngine", false)]
    [InlineData("unix:///run/user/1000/docker.sock", false)]
    [InlineData("tcp://localhost:2375", false)]
    [InlineData("tcp://192.0.2.1:2376", true)]
    [InlineData("ssh://deploy@localhost:2222", true)]
    public void A_context_names_a_local_or_a_remote_daemon(string host, bool isRemote)
    {
        var endpoint = DockerEndpoint.OfContext(JsonNode.Parse($$"""[{ "Name": "mine", "Endpoints": { "docker": { "Host": "{{host}}" } }, "TLSMaterial": {} }]"""));

        Assert.Equal(new(host) { IsFromContext = true }, endpoint);
        Assert.Equal(isRemote, endpoint!.IsRemote);
    }

    [Fact]
    public async Task Commands_need_no_interpreter_and_no_quoting_for_cmd_and_parse_in_sh()
    {
        var deployed = await Deployed.Of(new ClusterTopology { Shards = 31 }, platform: s_new);

        foreach (var command in deployed.Mocks.OfType("command:local:Command"))
        {
            Assert.DoesNotContain("interpreter", command.Inputs.Keys);
            Assert.All(command.Inputs.Where(input => input.Key is "create" or "update" or "delete"), input => Assert.Matches("""^[^"%^|<>\n]{1,200}\z""", (string)input.Value));
            if (OperatingSystem.IsWindows())
                continue;
            var parsed = await ProcessRunner.CaptureAsync(new(["/bin/sh", "-n"]) { Input = Encoding.UTF8.GetBytes((string)command.Inputs["stdin"]) });
            Assert.True(parsed.Succeeded, parsed.Error);
        }
    }

    // The platform as a later update finds it, from a machine that could reach container addresses.
    private static DockerPlatform After(Deployed deployed)
    {
        var labels = Items(Named(deployed, "orders-network"), "labels").ToImmutableDictionary(l => (string)l["label"], l => (string)l["value"], StringComparer.Ordinal);
        return s_platform with { Site = new(new("unix:///var/run/docker.sock"), labels, HidesContainers: false) };
    }

    private static MockResourceArgs Named(Deployed deployed, string name) => deployed.Mocks.Resources.Single(resource => resource.Name == name);

    private static IEnumerable<IReadOnlyDictionary<string, object>> Items(MockResourceArgs resource, string input) =>
        ((IEnumerable<object>)resource.Inputs[input]).Cast<IReadOnlyDictionary<string, object>>();
}
