using RedisInfra.Cli.Tests.Commands;
using RedisInfra.Stacks;
using RedisInfra.Stacks.Tests;

namespace RedisInfra.Cli.Tests.Describing;

/// <summary>The descriptions and examples that <c>redisinfra explain</c> prints.</summary>
[Runs(Needs.Linux)]
public sealed class ExplainTests : IDisposable
{
    private readonly CommandRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Explain_shows_the_default_limits_platforms_and_an_example()
    {
        Assert.Equal(0, await _rig.RunAsync("explain", "failover.downAfter"));
        MessageAssert.Contains("2s ... 1m", TrimmedOutput());
        MessageAssert.Contains("azure-cache, azure-managed-redis, docker, kubernetes, local", TrimmedOutput());
        MessageAssert.Contains("failover: { downAfter: 5s }", TrimmedOutput());
        Snapshot.Matches(TrimmedOutput(), "explain-downAfter.verified.txt");
    }

    [Fact]
    public async Task Explain_shows_why_a_platform_does_not_support_a_setting()
    {
        Assert.Equal(0, await _rig.RunAsync("explain", "topology.sentinel.quorum"));
        MessageAssert.Contains("topology.quorum ... sentinel", _rig.Out);
        MessageAssert.Verify("docker, kubernetes, local", _rig.Out);
        MessageAssert.Contains("azure-cache, azure-managed-redis: ... (A2)", _rig.Out.ReplaceLineEndings(" ")); // the reason may wrap
        Assert.Contains("topology: { kind: sentinel, quorum: 3 }", _rig.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_example_can_be_copied_into_a_stack_file()
    {
        foreach (var place in StackSettings.Places.Where(p => !p.Keys.Contains(Setting.AnyName)).DistinctBy(p => (p.Path, p.Kind)))
        {
            var code = await _rig.RunAsync("explain", place.Kind is null ? place.Path : $"{place.Keys[0]}.{place.Kind}.{string.Join('.', place.Keys[1..])}");
            Assert.True(code == 0, $"{place.Path}: {_rig.Error}");
            var example = TrimmedOutput().Split('\n').SkipWhile(line => !line.StartsWith("  redisinfra:", StringComparison.Ordinal)).TakeWhile(line => line.Length > 0).ToList();
            Assert.True(example.Count > 0 || SettingSample.ValueOf(place.Setting) is null || place.Setting.Type is SettingType.Group or SettingType.Kinds, place.Path);
            if (example.Count > 0)
                Assert.Equal("", StackSchemaValidator.ErrorsOf(YamlFile.Parse($"config:\n{string.Join('\n', example)}\n", place.Path)));
        }
    }

    [Fact]
    public async Task Explain_describes_a_client_library_and_leads_to_its_code()
    {
        Assert.Equal(0, await _rig.RunAsync("explain", "Lettuce"));
        MessageAssert.Contains("outputs --library lettuce", _rig.Out);
    }

    [Fact]
    public async Task Explain_prints_the_runbook_of_an_alert_with_its_threshold()
    {
        Assert.Equal(0, await _rig.RunAsync("explain", "RedisMemoryHigh"));
        MessageAssert.Contains("80% of `maxmemory` ... `memory.limit`", _rig.Out.ReplaceLineEndings(" "));
    }

    [Fact]
    public async Task Explain_without_an_argument_lists_all_settings()
    {
        Assert.Equal(0, await _rig.RunAsync("explain"));
        Assert.All(StackSettings.All.Select(s => $"redisinfra:{s.Name} "), key => Assert.Contains(key, _rig.Out, StringComparison.Ordinal));
        Assert.Matches(@"\n  memory +\S", _rig.Out);
        Assert.Matches(@"\n    policy +\S", _rig.Out);
    }

    [Fact]
    public async Task Explain_suggests_the_nearest_setting_for_a_typo()
    {
        Assert.Equal(2, await _rig.RunAsync("explain", "memory.polcy"));
        MessageAssert.Verify("error: memory.polcy: ... `policy` ... limit, maxmemory, policy ... [unknown-setting]", _rig.Error);
    }

    [Fact]
    public async Task Explain_shows_the_remarks_of_a_setting()
    {
        Assert.Equal(0, await _rig.RunAsync("explain", "networking.sentinelPort"));
        MessageAssert.Contains("`local` ... 26379", _rig.Out);
    }

    [Theory]
    [InlineData("stack-locked", "stack-locked: ... pulumi cancel")]
    [InlineData("[monitoring]", "monitoring, ... sentinel")] // without the brackets it is a setting
    [InlineData("(a2)", "A2: ... sentinel")]
    public async Task Explain_says_what_the_code_of_a_message_means(string code, string expected)
    {
        Assert.Equal(0, await _rig.RunAsync("explain", code));
        MessageAssert.Contains(expected, _rig.Out);
    }

    private string TrimmedOutput() => string.Join('\n', _rig.Out.Split('\n').Select(line => line.TrimEnd()));
}
