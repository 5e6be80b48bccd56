using System.Net;
using System.Net.Sockets;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Invalid input is reported before anything starts.</summary>
public sealed class BadInputTests
{
    public static TheoryData<string, string> Overrides { get; } = new()
    {
        { "redisinfra:deployments.events.topology.shards=2", "redisinfra:deployments.events.topology.shards" },
        { "redisinfra:deployments.catalog.networking.port=12000", "[address-conflict]" },
        { "redisinfra:deployments.Cache.topology.kind=standalone", "[invalid-name]" },
        { "redisinfra:deployments.cache-node-0.topology.kind=standalone", "[name-conflict]" },
    };

    [Theory, Runs(Tier.Ci)]
    [MemberData(nameof(Overrides))]
    public async Task A_wrong_setting_ends_the_run_before_anything_starts(string setting, string facts)
    {
        await using var project = new TestProject(LocalStacks.FourTopologies) { AlwaysStartsProcess = true };
        var run = await project.Run("up", "-c", setting);
        Assert.Equal(2, run.ExitCode);
        MessageAssert.Contains(facts, run.Error);
        Assert.DoesNotContain("   at ", run.Error);
        Assert.Empty(project.Processes());
        Assert.False(File.Exists(project.StateFile));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_port_in_use_is_reported_before_anything_starts()
    {
        await using var project = new TestProject(LocalStacks.FourTopologies) { AlwaysStartsProcess = true };
        using var other = new TcpListener(IPAddress.Loopback, 12021);
        other.Start();
        var run = await project.Run("up");
        Assert.Equal(2, run.ExitCode);
        Assert.Contains("redisinfra:deployments.sessions.networking.port: 12021: ", run.Error);
        Assert.Empty(project.Processes());
    }

    [Theory, Runs(Tier.Ci)]
    [InlineData("config:\n  redisinfra:deployments: { a: [", "Pulumi.local.yaml")]
    [InlineData("config: {}\n", "redisinfra:deployments")]
    public async Task A_broken_stack_file_is_reported_by_name(string stack, string words)
    {
        await using var project = new TestProject(stack) { AlwaysStartsProcess = true };
        var run = await project.Run("up");
        Assert.Equal(2, run.ExitCode);
        Assert.Contains(words, run.Error);
        Assert.DoesNotContain("   at ", run.Error);
    }

    [Fact]
    public async Task A_missing_stack_file_is_reported_by_name()
    {
        await using var project = new TestProject(LocalStacks.FourTopologies, name: "moon") { AlwaysStartsProcess = true };
        File.Delete(Path.Combine(project.Root, "Pulumi.moon.yaml"));
        var run = await project.Run("up");
        Assert.Equal(2, run.ExitCode);
        Assert.Contains("Pulumi.moon.yaml", run.Error);
    }
}
