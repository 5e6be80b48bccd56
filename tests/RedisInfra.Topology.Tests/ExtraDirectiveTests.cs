namespace RedisInfra.Topology.Tests;

/// <summary>Validating and rendering <c>extraDirectives</c>.</summary>
public sealed class ExtraDirectiveTests
{
    [Theory]
    [InlineData("maxclients", "100", "reserved-directive")]
    [InlineData("include", "/other.conf", "reserved-directive")]
    [InlineData("slaveof", "other 6379", "reserved-directive")]
    [InlineData("primaryuser", "other", "reserved-directive")]
    [InlineData("cluster-bus-port-protected-mode", "yes", "reserved-directive")]
    [InlineData("Port", "1", "invalid-value")]
    [InlineData("save 1", "1", "invalid-value")]
    [InlineData("", "port 1", "invalid-value")]
    [InlineData("newer", "1\nport 1", "invalid-value")]
    [InlineData("newer", "\"1", "invalid-value")]
    public void A_directive_that_is_malformed_or_overrides_a_setting_is_refused(string name, string value, string code)
    {
        var error = Assert.Single(SettingsRules.Validate(new SentinelTopology(), With(name, value)));

        Assert.Equal(($"extraDirectives.{name}", code), (error.Path, error.Code));
    }

    [Fact]
    public void An_extra_directive_reaches_the_data_nodes_at_their_start_and_is_not_compared()
    {
        var plan = Samples.Plan(new SentinelTopology(), With("search.newer", "64mb"));

        Assert.All(plan.Nodes, node =>
            Assert.Equal(node.Kind == NodeKind.Data, node.Configuration.Contains("\nsearch.newer 64mb\n", StringComparison.Ordinal)));
        Assert.DoesNotContain("search.newer", LiveSettings.Of(plan, NodeKind.Data), StringComparison.Ordinal);
        Assert.False(RunningNode.Of(plan.DataNodes.First(), control: null).Configuration.ContainsKey("search.newer"));
    }

    private static RedisSettings With(string name, string value) => new() { ExtraDirectives = new RedisSettings().Directives.Entries.Add(name, value) };
}
