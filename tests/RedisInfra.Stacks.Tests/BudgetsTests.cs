using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Stacks.Tests;

/// <summary>Drill budgets in a stack file.</summary>
public sealed class BudgetsTests
{
    [Fact]
    public void Budgets_apply_to_all_drills_or_to_a_named_drill()
    {
        var budgets = Read("""{ "writeGap": "4s", "acknowledgedLost": 0, "crash": { "writeGap": "6s" } }""");
        Assert.Equal(new DrillBudget { WriteGap = TimeSpan.FromSeconds(4), AcknowledgedLost = 0 }, budgets.All);
        Assert.Equal(new DrillBudget { WriteGap = TimeSpan.FromSeconds(6) }, Assert.Single(budgets.Own, b => b.Key == DrillKind.Crash).Value);
    }

    [Fact]
    public void Every_budget_limit_can_be_set() => Assert.Equal(
        new DrillBudget
        {
            WriteGap = TimeSpan.FromSeconds(1),
            ServerGap = TimeSpan.FromSeconds(2),
            ReadGap = TimeSpan.FromMilliseconds(3),
            Redundancy = TimeSpan.FromMinutes(4),
            TwoPrimaries = TimeSpan.FromSeconds(5),
            AcknowledgedLost = 6,
            StaleReads = 7,
            TotalLost = 8,
        },
        Read("""
            {
              "writeGap": "1s", "serverGap": "2s", "readGap": "3ms", "redundancy": "4m", "twoPrimaries": "5s",
              "acknowledgedLost": 6, "staleReads": 7, "totalLost": 8
            }
            """).All);

    [Fact]
    public void Stack_budgets_reach_each_deployments_settings() => Assert.Equal(
        TimeSpan.FromSeconds(4),
        SchemaCheckedConfig.Read(Config("""{ "writeGap": "4s" }"""), FileSystem.Root, "test").Deployments[0].Settings.Verification.Budgets.All.WriteGap);

    public static TheoryData<DrillKind> Drills { get; } = [.. Enum.GetValues<DrillKind>()];

    [Theory]
    [MemberData(nameof(Drills))]
    public void Any_drill_can_have_a_budget_even_if_the_stack_does_not_run_it(DrillKind drill) => Assert.Equal(
        [drill], Read($$"""{ "{{WireName.Of(drill)}}": { "staleReads": 1 } }""").Own.Keys);

    [Theory]
    [InlineData("""{ "writeGapp": "4s" }""", "writeGapp", null, "`writeGap` ... [unknown-key]")]
    [InlineData("""{ "crush": {} }""", "crush", null, "`crash` ... [unknown-key]")]
    [InlineData("""{ "crash": { "graceful": {} } }""", "crash.graceful", null, "acknowledgedLost, applicationGap, probeGap, readGap, ... [unknown-key]")]
    [InlineData("""{ "crash": "4s" }""", "crash", "4s", "[wrong-type]")]
    [InlineData("""{ "writeGap": 4 }""", "writeGap", "4", "4s ... [wrong-type]")]
    [InlineData("""{ "writeGap": "-1s" }""", "writeGap", "-1s", "5s ... [wrong-type]")]
    [InlineData("""{ "twoPrimaries": "0ms" }""", "twoPrimaries", "0ms", "1ms ... [out-of-range]")]
    [InlineData("""{ "freeze": { "redundancy": "0s" } }""", "freeze.redundancy", "0s", "1ms ... [out-of-range]")]
    [InlineData("""{ "acknowledgedLost": -1 }""", "acknowledgedLost", "-1", "0 ... [out-of-range]")]
    [InlineData("""{ "staleReads": 1.5 }""", "staleReads", "1.5", "[wrong-type]")]
    public void An_invalid_budget_is_refused_with_its_path_and_a_remedy(string budgets, string path, string? found, string facts)
    {
        var error = Assert.Single(Errors(budgets));
        Assert.Equal($"redisinfra:verification.budgets.{path}", error.Path);
        Assert.Equal(found, error.Found);
        MessageAssert.Verify(facts, error.Describe());
    }

    [Fact]
    public void All_errors_are_reported_together() => Assert.Equal(
        ["crash.staleReads", "crush", "readGap", "writeGap"],
        Errors("""{ "writeGap": "0s", "readGap": "soon", "crush": {}, "crash": { "staleReads": -2 } }""")
            .Select(e => e.Path["redisinfra:verification.budgets.".Length..]).Order(StringComparer.Ordinal));

    [Theory]
    [InlineData("""{ "hold": "3m" }""", "hold", "out-of-range")]
    [InlineData("""{ "probe": "ftp://shop:s3cret@example.com" }""", "probe", "invalid-probe")]
    [InlineData("""{ "probe": "https://shop:${s3cret}@example.com" }""", "probe", "secret-placeholder")]
    [InlineData("""{ "probe": "/health?token=s3cret" }""", "probe", "invalid-probe")]
    [InlineData("""{ "budgets": { "crash": { "probeGap": "9s" } } }""", "probe", "missing")]
    public void An_invalid_hold_or_probe_is_refused_without_showing_the_URL(string verification, string key, string code)
    {
        var config = Config("{}");
        config["redisinfra:verification"] = verification;

        var error = Assert.Single(Assert.Throws<SettingsException>(() => SchemaCheckedConfig.Read(config, FileSystem.Root, "test")).Errors);

        Assert.Equal(($"redisinfra:verification.{key}", code), (error.Path, error.Code));
        Assert.DoesNotContain("s3cret", error.Describe(), StringComparison.Ordinal);
    }

    private static DrillBudgets Read(string budgets) => SchemaCheckedConfig.Read(Config(budgets), FileSystem.Root, "test").Verification.Settings!.Budgets;

    private static ImmutableArray<SettingError> Errors(string budgets) =>
        [.. Assert.Throws<SettingsException>(() => Read(budgets)).Errors];

    private static Dictionary<string, string> Config(string budgets) => new(StringComparer.Ordinal)
    {
        ["redisinfra:deployments"] = """{ "cache": { "topology": { "kind": "standalone" }, "platform": { "kind": "local" } } }""",
        ["redisinfra:verification"] = $$"""{ "drills": ["graceful"], "budgets": {{budgets}} }""",
    };
}
