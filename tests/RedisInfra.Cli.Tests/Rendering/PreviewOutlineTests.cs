using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Rendering;

/// <summary>What a preview says about the deployment that will run, and about its drills.</summary>
public sealed class PreviewOutlineTests
{
    private const string Local = "'platform': { 'kind': 'local' }";
    private const string Kubernetes = "'platform': { 'kind': 'kubernetes' }";
    private const string WithJob = "'platform': { 'kind': 'kubernetes', 'verificationImage': 'verifier:1' }";
    private const string Waived = "'waivers': { 'tls': 'test', 'replicas': 'test', 'monitoring': 'test', 'backup': 'test' }";

    [Theory]
    [InlineData("standalone", Local, "78Mi ... default ... 128Mi ... noeviction ... REDIS_URL")]
    [InlineData("standalone", Local + ", 'backup': { 'schedule': '0 3 * * *', 'to': { 'directory': 'backups' } }", "backups run once you install the timer")]
    [InlineData("sentinel", Local, "2 replicas ... 3 sentinels ... SENTINEL_ADDRS")]
    [InlineData("cluster", Local + ", 'memory': { 'limit': '4Gi', 'policy': 'volatile-lru' }", "3 shards ... 6.6Gi ... 2.2Gi ... TTL")]
    public void The_outline_has_the_nodes_the_usable_memory_and_the_way_in(string topology, string settings, string expected) =>
        MessageAssert.Contains(expected, DeploymentOutline.Of(Planned(topology, settings), []).ToString());

    [Fact]
    public void The_outline_hides_what_follows_from_a_secret_setting() =>
        Assert.Equal(SettingValue.Mask, DeploymentOutline.Of(Planned("standalone", Local), ["memory.limit"]).Memory);

    [Theory]
    [InlineData("standalone", Local, "restart restore")]
    [InlineData("standalone", Local + ", 'persistence': { 'mode': 'none' }", "restore")]
    [InlineData("replication", Local, "crash graceful rebirth restart restore")]
    [InlineData("sentinel", Kubernetes, "crash freeze graceful restart restore zone")]
    [InlineData("sentinel", WithJob, "graceful restore")]
    public void Only_drills_that_can_run_are_announced(string topology, string settings, string expected)
    {
        var forecast = DrillForecast.Of(Planned(topology, settings), new(), Enum.GetValues<DrillKind>(), isOwed: false);
        Assert.Equal(expected, string.Join(' ', forecast.Kinds.Select(WireName.Of).Order(StringComparer.Ordinal)));
    }

    [Theory]
    [InlineData(DrillKind.Freeze, null, "15s")]
    [InlineData(DrillKind.Crash, 40, "40s")]
    [InlineData(DrillKind.Freeze, 0, null)]
    [InlineData(DrillKind.Graceful, 40, null)]
    public void A_drill_that_may_hold_its_fault_says_for_how_long(DrillKind drill, int? hold, string? limit)
    {
        var settings = new VerificationSettings { Hold = hold is null ? null : TimeSpan.FromSeconds(hold.Value) };

        var fact = DrillForecast.Of(Planned("sentinel", Local), settings, [drill], isOwed: false).Facts().Last().Fact;

        Assert.Equal(limit is not null, fact.Contains($"hold the fault up to {limit}", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("prod", "'policy': 'noeviction'", true)]
    [InlineData("prod", "'limit': '128Mi'", false)]
    [InlineData("dev", "'policy': 'noeviction'", false)]
    public void Production_without_a_stated_size_gets_a_warning(string stack, string memory, bool warns)
    {
        var advice = Read("standalone", $"{Local}, {Waived}, 'memory': {{ {memory} }}", stack).Advice;
        Assert.Equal(warns, advice.Any(each => each.IsWarning && each.Message.Contains("[size-not-stated]", StringComparison.Ordinal)));
    }

    private static PlannedDeployment Planned(string topology, string settings) =>
        Read(topology, settings, "dev").Deployments.Single().Describe();

    private static StackConfig Read(string topology, string settings, string stack)
    {
        var deployments = $"{{ 'cache': {{ 'topology': {{ 'kind': '{topology}' }}, {settings} }} }}".Replace('\'', '"');
        var values = new Dictionary<string, string>(StringComparer.Ordinal) { ["redisinfra:deployments"] = deployments };
        return StackConfig.Read(values, Path.GetTempPath(), stack);
    }
}
