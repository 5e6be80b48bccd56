using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary><c>redisinfra doctor</c> reports missing prerequisites, for all platforms or for one stack.</summary>
public sealed class DoctorCommandTests : IDisposable
{
    private readonly ProjectRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact, Runs(Needs.Linux)] // it includes the local platform
    public async Task Doctor_reports_each_platforms_missing_prerequisites_and_remedies()
    {
        Assert.Equal(0, await _rig.RunAsync("doctor"));
        Assert.All(Platforms.All, platform =>
        {
            Assert.Matches($"(^|, |\n){platform.Kind}(, [a-z-]+)*: (ready|lacks [a-z])", _rig.Out);
            Assert.All(platform.Needs, need => Assert.Contains(need.Found ?? need.Remedy, _rig.Out));
        });
    }

    [Fact]
    public async Task Doctor_checks_only_the_platforms_that_a_stack_uses()
    {
        _rig["Pulumi.yaml"] = "name: redisinfra\n";
        _rig["Pulumi.far.yaml"] = "config: { redisinfra:deployments: { x: { platform: { kind: kubernetes }, topology: { kind: standalone } } } }\n";
        Assert.Equal(1, await _rig.RunAsync("doctor", "--stack", "far"));
        Assert.Contains("kubernetes: ", _rig.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("local: ", _rig.Out, StringComparison.Ordinal);
        MessageAssert.Contains("redisinfra:cluster: ... [missing]", _rig.Error);
    }
}
