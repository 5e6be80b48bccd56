using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests that a drill tells a stalled tunnel and a slow load from a failure of the deployment.</summary>
public sealed class MeasurementOnRealServers
{
    private readonly Verifier _verifier = new(TimeProvider.System);

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(1)]
    [ThoroughData(2)]
    public async Task A_drill_whose_tunnel_stalls_measures_again_and_does_not_blame_the_deployment(int stalls)
    {
        await using var real = await RealDeployment.StartAsync(new SentinelTopology(), new(), 21940);
        var limit = TimeSpan.FromSeconds(15);
        var faults = 0;
        Task StallAfterAsync(string command)
        {
            var isFault = real.Running.Nodes.Any(node => node.Control!.Restart == command);
            return isFault && ++faults <= stalls ? Task.Delay(limit * 1.2) : Task.CompletedTask;
        }

        var deployment = real.Running with
        {
            Budgets = new() { All = new() { WriteGap = limit } },
            Gateway = new StallingTunnel(StallAfterAsync),
        };

        var drill = await _verifier.DrillAsync(deployment, DrillKind.Graceful, CancellationToken.None);

        Assert.True(faults == 2, drill.ToString());
        Assert.True(drill.Status == (stalls == 1 ? VerificationStatus.Passed : VerificationStatus.Failed), drill.ToString());
        Assert.Equal(stalls == 2, drill.Inconclusive is true);
        MessageAssert.Contains("[measurement-stalled]", drill.Warnings!.Value[0]);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_default_limit_of_a_restart_includes_the_load()
    {
        await using var real = await RealDeployment.StartAsync(new StandaloneTopology(), new(), 21940);
        var deployment = real.Running with { Budgets = new() };
        using (var client = await ApplicationClient.ConnectAsync(deployment))
            await client.EvaluateAsync("for i = 1, 2000 do redis.call('SET', KEYS[1] .. i, i) end", "key");
        real.AddDirectives("key-load-delay 1000\nloading-process-events-interval-bytes 1024");

        var drill = await _verifier.DrillAsync(deployment, DrillKind.Restart, CancellationToken.None);

        Assert.True(drill is { Status: VerificationStatus.Passed, LoadMs: >= 2000 }, drill.ToString());
        var added = drill.Limits!["writeGapMs"] - _verifier.BudgetOf(deployment, DrillKind.Restart).WriteGap!.Value.TotalMilliseconds;
        Assert.InRange(added / drill.LoadMs!.Value, 0.99, 2.01);
    }
}
