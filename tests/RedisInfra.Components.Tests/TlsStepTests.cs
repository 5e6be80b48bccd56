using RedisInfra.Components.Kubernetes;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>The rules and the preview of the move to TLS through <c>tls.mode</c>.</summary>
public sealed class TlsStepTests
{
    private static readonly SentinelTopology s_topology = new() { Replicas = 1, Sentinels = 3 };

    [Theory]
    [InlineData("off", "allow", null)]
    [InlineData("allow", "prefer", null)]
    [InlineData("prefer", "require", null)]
    [InlineData("require", "prefer", null)]
    [InlineData("prefer", "allow", null)]
    [InlineData("allow", "off", null)]
    [InlineData("off", "require", null)]
    [InlineData("off", "prefer", "tls.mode")]
    [InlineData("allow", "require", "tls.mode")]
    [InlineData("require", "allow", "tls.mode")]
    [InlineData("prefer", "off", "tls.enabled")]
    public void No_step_may_be_skipped(string from, string to, string? path) =>
        Assert.Equal(path, Validate(Step(from), Step(to)).SingleOrDefault(error => error.Code == "tls-step-skipped")?.Path);

    [Fact]
    public void A_step_is_also_checked_against_an_unfinished_update()
    {
        var errors = TlsStepRules.Validate(SpecOf(Step("allow")), pending: SpecOf(Step("prefer")), SpecOf(Step("off")));

        Assert.Equal("tls-step-skipped", Assert.Single(errors).Code);
    }

    [Fact]
    public void A_step_keeps_the_ports_and_the_passwords_that_the_nodes_use()
    {
        string? Refused(string from, RedisSettings next) => Validate(Step(from), next).SingleOrDefault()?.Path;

        Assert.Equal("tls.port", Refused("prefer", new() { Tls = new() { Enabled = true } }));
        Assert.Equal("tls.port", Refused("allow", Step("prefer", port: 6500)));
        Assert.Equal("networking.port", Refused("off", Step("allow") with { Networking = new() { Port = 6400 } }));
        Assert.Equal("auth.enabled", Refused("allow", Step("allow") with { Auth = new() { Enabled = false } }));
        Assert.Null(Refused("allow", Step("allow", port: 6500)));
    }

    [Fact]
    public void A_step_removes_no_node()
    {
        var larger = Describe(Step("allow"), s_topology with { Replicas = 2 }).ToSpec();

        Assert.Equal("topology", Assert.Single(TlsStepRules.Validate(larger, pending: null, SpecOf(Step("prefer")))).Path);
        Assert.Empty(TlsStepRules.Validate(larger, pending: null, SpecOf(Step("allow"))));
    }

    [Theory]
    [InlineData("off", "require", "tls-in-one-step", false)]
    [InlineData("off", "allow", "sentinels-announce-one-port", null)]
    [InlineData("allow", "prefer", "sentinels-announce-one-port", false)]
    [InlineData("prefer", "allow", "sentinels-announce-one-port", true)]
    [InlineData("prefer", "require", null, false)]
    [InlineData("require", "prefer", "sentinels-announce-one-port", null)]
    [InlineData("allow", "off", null, true)]
    public void The_preview_says_which_clients_a_step_cuts_off(string from, string to, string? code, bool? cutOffUseTls)
    {
        var (previous, next) = (SpecOf(Step(from)), Describe(Step(to)));

        var access = AccessChange.Between(previous, new(DeployedFiles.None, remembered: null), next, [], DateTimeOffset.UtcNow);

        Assert.Equal(cutOffUseTls, access.Lockouts.SingleOrDefault()?.UsesTls);
        Assert.Equal(code, ChangeAdvice.Of(previous, next).LastOrDefault()?.Message.Split('[')[^1].TrimEnd(']'));
    }

    [Fact]
    public void The_switch_of_the_nodes_replaces_no_pod_and_restarts_only_the_sentinels()
    {
        var (previous, next) = (SpecOf(Step("allow")), SpecOf(Step("prefer")));

        var impact = new ChangeImpactAnalyzer(previous, next, []).Analyze(NodeOperationPredictor.Predict(previous, next, startsEmpty: false));

        Assert.Equal(previous.Nodes.Select(node => node.Revision), next.Nodes.Select(node => node.Revision));
        Assert.Equal(["cache-sentinel-0", "cache-sentinel-1", "cache-sentinel-2"], impact.NodesThat(NodeAction.Restarts));
        Assert.False(impact.Interrupts);
    }

    [Theory]
    [InlineData(6381, "tls-port-overlap")]
    [InlineData(6380, "tls-port-overlap")]
    [InlineData(50000, "port-overflow")]
    [InlineData(6480, null)]
    public void The_tls_ports_must_fit_beside_the_plain_ones(int port, string? code)
    {
        var settings = Step("allow", port);
        var plan = s_topology.Plan("cache", settings, new SharedHostAddressing("127.0.0.1", s_topology, settings));

        Assert.Equal(code is null ? [] : [("tls.port", code)], PortRules.Validate(plan).Select(error => (error.Path, error.Code!)));
    }

    [Fact]
    public void The_gateway_cannot_serve_both_ways()
    {
        var platform = new KubernetesPlatform { Service = new() { Type = ServiceAccess.LoadBalancer, Domain = "redis.example.com" } };

        var errors = new ExternalAccessRules(platform, s_topology.Shape(Step("allow")), Step("allow")).Errors();

        Assert.Contains(errors, error => error.Code == "tls-mode-with-gateway");
    }

    private static RedisSettings Step(string step, int port = 6479) => step == "off"
        ? new()
        : new() { Tls = new() { Enabled = true, Mode = Enum.Parse<TlsMode>(step, ignoreCase: true), Port = port } };

    private static IEnumerable<SettingError> Validate(RedisSettings previous, RedisSettings next) =>
        TlsStepRules.Validate(SpecOf(previous), pending: null, SpecOf(next));

    private static DeploymentSpec SpecOf(RedisSettings settings) => Describe(settings).ToSpec();

    private static PlannedDeployment Describe(RedisSettings settings, RedisTopology? topology = null)
    {
        var platform = new KubernetesPlatform();
        topology ??= s_topology;
        return Planned.Of("cache", topology, platform, settings).Describe();
    }
}
