using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>If the user restarts the nodes, a change that needs a restart is a warning. Other differences still fail.</summary>
public sealed class PendingRestartTests
{
    // The verification Job gets its deployment as JSON.
    private static readonly RunningDeployment s_onDelete =
        RunningDeployment.FromJson((Deployments.Sentinel with { DeferredDirectives = ["maxmemory"] }).ToJson());

    [Theory]
    [InlineData("yes", true)]
    [InlineData("no", false)]
    public async Task Only_a_deferred_directive_may_differ(string appendOnly, bool passes)
    {
        var nodes = Deployments.Healthy()
            .Answer("d-1 CONFIG GET appendonly maxmemory save", new[] { "maxmemory", "512", "save", "", "appendonly", appendOnly });

        var finding = await new ConfigurationCheck().RunOnceAsync(Deployments.Context(s_onDelete, nodes));

        Assert.Equal(passes, finding.IsHealthy);
        MessageAssert.Contains("d-1 ... maxmemory ... 1024 ... 512 ... [restart-pending]", finding.Warning!);
    }

    [Fact]
    public async Task An_outdated_node_is_reported_even_if_no_directive_differs()
    {
        var context = Deployments.Context(s_onDelete with { OutdatedNodes = ["d-1"] }, StatusTests.Healthy());

        MessageAssert.Contains("d-1 ... [restart-pending]", (await new ConfigurationCheck().RunOnceAsync(context)).Warning!);
        MessageAssert.Contains("d-1 ... [restart-pending]", Assert.Single((await DeploymentStatusReader.ReadAsync(context)).Warnings));
        Assert.Null((await new ConfigurationCheck().RunOnceAsync(context with { Deployment = s_onDelete })).Warning);
    }

    [Fact]
    public Task Anonymous_discovery_waits_for_the_restart() =>
        AssertPassesOnlyBeforeRestartAsync(new PasswordCheck(), s_onDelete with { AnonymousDiscovery = true });

    [Fact]
    public Task A_new_exporter_waits_for_the_restart() =>
        AssertPassesOnlyBeforeRestartAsync(new ExporterCheck(), s_onDelete with { Exporter = "127.0.0.1:1" });

    private static async Task AssertPassesOnlyBeforeRestartAsync(Check check, RunningDeployment deployment)
    {
        var nodes = Deployments.Healthy().Answer("* stranger SENTINEL GET-MASTER-ADDR-BY-NAME mymaster", "-NOAUTH Authentication required.");

        var before = await check.RunOnceAsync(Deployments.Context(deployment, nodes));
        var after = await check.RunOnceAsync(Deployments.Context(deployment with { OutdatedNodes = [] }, nodes));

        Assert.Equal((true, false), (before.IsHealthy, after.IsHealthy));
        MessageAssert.Contains("s-0 ... [restart-pending]", before.Warning!);
    }
}
