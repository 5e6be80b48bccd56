namespace RedisInfra.Topology.Tests;

/// <summary>The <c>memory.replicaBuffer</c> setting.</summary>
public sealed class ReplicaBufferTests
{
    [Fact]
    public void The_setting_changes_one_live_directive()
    {
        var (before, after) = (Samples.Plan(new SentinelTopology(), new()).Nodes[0], Samples.Plan(new SentinelTopology(), With(32)).Nodes[0]);

        var changed = Assert.Single(after.Directives.Except(before.Directives));
        Assert.Equal(("client-output-buffer-limit", "normal 17066496 0 0 slave 33554432 16777216 60 pubsub 33554432 8388608 60"), (changed.Name, changed.Value));
        Assert.False(LiveSettings.RequiresRestart(RunningNode.Of(before, control: null), after));
        Assert.Empty(SettingsRules.Validate(new SentinelTopology(), With(32)));
    }

    [Theory]
    [InlineData("sentinel", 1, "out-of-range")]
    [InlineData("sentinel", 64, "out-of-range")]
    [InlineData("standalone", 32, "conflicting-settings")]
    public void A_buffer_that_cannot_take_effect_is_refused(string kind, int mebibytes, string code)
    {
        var error = Assert.Single(SettingsRules.Validate(Samples.Topology(kind), With(mebibytes)));
        Assert.Equal(("memory.replicaBuffer", code), (error.Path, error.Code));
    }

    private static RedisSettings With(int mebibytes) => new() { Memory = new() { ReplicaBuffer = MemorySize.Mebibytes(mebibytes) } };
}
