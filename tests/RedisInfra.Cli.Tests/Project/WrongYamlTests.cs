using System.Collections.Immutable;
using RedisInfra.Stacks;
using RedisInfra.Stacks.Tests;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Project;

/// <summary>Unusual YAML at any setting is accepted or gets an error message, and never crashes the reader.</summary>
public sealed class WrongYamlTests : IDisposable
{
    // Values with expected facts are invalid everywhere. The others are valid for some settings.
    private static readonly ImmutableArray<(string Yaml, string? Facts)> s_values =
    [
        ("!!binary aGVsbG8=", "tag:yaml.org,2002:binary ... [yaml-tag]"),
        ("!thing { a: 1 }", "!thing ... [yaml-tag]"),
        ("*nowhere", "[yaml-unknown-alias]"),
        ("&around [*around]", "around ... [yaml-alias-cycle]"),
        ("{ a: 1, a: 2 }", "Duplicate key"),
        ("{ a: 1, \"a\": 2 }", "Duplicate key"),
        ("{ [a]: 1 }", "[yaml-complex-key]"),
        ("[", "[invalid-yaml]"),
        ("yes", null), ("no", null), ("on", null), ("Off", null), ("y", null), ("~", null), ("0x7fffffffffffffff", null), ("1_000", null),
        ("1e999", null), ("99999999999999999999", null), (".inf", null), (".nan", null), ("2026-01-01", null), ("\"\\0\"", null), ("\"\\uD800\"", null),
        ("!!str 7", null), ("[ ~ ]", null), ("{ <<: { a: 1 } }", null), ("| \n            many\n            lines", null),
    ];

    private readonly Scratch _scratch = new();

    public WrongYamlTests() => _scratch.Write("Pulumi.yaml", "name: redisinfra\nruntime: dotnet\n");

    public static TheoryData<string> Paths { get; } = [.. SettingPath.ForWrongValues.Select(p => p.ToString())];

    public void Dispose() => _scratch.Dispose();

    [Theory, Runs(Tier.Ci)]
    [MemberData(nameof(Paths))]
    public void Any_YAML_is_accepted_or_refused_with_a_message(string place)
    {
        var path = SettingPath.All.First(p => p.ToString() == place);
        foreach (var (yaml, facts) in s_values)
        {
            // JSON is YAML, too.
            var settings = path.With("@").ToJsonString().Replace("\"@\"", yaml, StringComparison.Ordinal);
            var error = Read($"config:\n  redisinfra:defaults: {{}}\n  redisinfra:deployments:\n    x: {settings}\n");
            Assert.True(facts is null || MessageAssert.Has(facts, error), error);
            error = Read($"config:\n  redisinfra:deployments: {{ x: {{}} }}\n  redisinfra:defaults:\n     {settings}\n");
            Assert.True(facts is null || MessageAssert.Has(facts, error), error);
        }
    }

    [Theory]
    [InlineData("encryptionsalt: [a]\nconfig: {}\n", "encryptionsalt: ... [wrong-type]")]
    [InlineData("encryptionsalt: 7\nconfig: {}\n", "encryptionsalt: ... [wrong-type]")]
    [InlineData("secretsprovider: { a: b }\nconfig: {}\n", "secretsprovider: ... [wrong-type]")]
    [InlineData("config: 7\n", "config: ... [wrong-type]")]
    [InlineData("7\n", ":1: ... [wrong-type]")]
    [InlineData("config: { redisinfra:deployments: !!set { a } }\n", "tag:yaml.org,2002:set ... [yaml-tag]")]
    public void Invalid_top_level_YAML_is_refused_with_a_message(string content, string facts) => MessageAssert.Verify(facts, Read(content));

    [Fact]
    public void Nesting_that_would_overflow_the_stack_is_refused()
    {
        MessageAssert.Verify("[yaml-too-deep]", Read($"config: {new string('[', 100_000)}"));
        var chain = string.Concat(Enumerable.Range(1, 20_000).Select(i => $"  a{i}: &a{i} [*a{i - 1}]\n"));
        MessageAssert.Contains("[yaml-too-large]", Read($"config:\n  a0: &a0 [1]\n{chain}"));
    }

    [Fact]
    public void Exponential_alias_expansion_is_refused()
    {
        var aliases = string.Concat(Enumerable.Range(1, 20).Select(i => $"  a{i}: &a{i} [{string.Join(", ", Enumerable.Repeat($"*a{i - 1}", 10))}]\n"));
        MessageAssert.Contains("[yaml-too-large]", Read($"config:\n  a0: &a0 [1]\n{aliases}"));
    }

    [Theory]
    [InlineData("redisinfra:environment: production", ":4: redisinfra:environment: ... [misplaced-key]")]
    [InlineData("redisinfra:defaults: &defaults { tls: { enabled: true } }", ":4: redisinfra:defaults: ... [misplaced-key]")]
    [InlineData("tls: { enabled: true }", ":4: tls: ... [misplaced-key]")]
    [InlineData("second: { topology: { kind: standalone } }", ":4: second: ... [misplaced-key]")]
    [InlineData("redisinfra: { environment: production }", ":4: redisinfra: ... [misplaced-key]")]
    [InlineData("Config: { redisinfra:environment: production }", ":4: Config: ... `config` ... [misplaced-key]")]
    [InlineData("defaults: &defaults { tls: { enabled: true } }\nx-notes: { tls: later }\nowner: shop\n---\n# nothing", null)]
    public void A_setting_outside_config_is_refused(string lines, string? facts)
    {
        var error = Read($"config:\n  redisinfra:deployments:\n    x: {{ platform: {{ kind: local }}, topology: {{ kind: standalone }} }}\n{lines}\n");

        Assert.True(facts is null ? error.Length == 0 : MessageAssert.Has(facts, error), error);
    }

    [Theory]
    [InlineData("redisinfra:environment: production", "Pulumi.yaml:3: redisinfra:environment: ... [misplaced-key]")]
    [InlineData("config: { redisinfra:defaults: { tls: { enabled: true } } }", "Pulumi.yaml: redisinfra:defaults: ... `value:` ... [misplaced-key]")]
    public void A_misplaced_setting_in_the_project_file_is_refused(string line, string facts)
    {
        _scratch.Write("Pulumi.yaml", $"name: redisinfra\nruntime: dotnet\n{line}\n");

        MessageAssert.Contains(facts, Read("config: {}\n"));
    }

    [Fact]
    public void Under_Pulumi_only_the_mistakes_that_it_overlooks_are_refused()
    {
        _scratch.Write("Pulumi.yaml", "name: shop\nruntime: dotnet\nstackConfigDir: stacks\n");
        Directory.CreateDirectory(_scratch["stacks"]);
        Exception? Check(string content)
        {
            _scratch.Write("stacks/Pulumi.test.yaml", content);
            return Record.Exception(() => StackFileLayout.CheckUnderPulumi(_scratch.Path, "test"));
        }

        MessageAssert.Contains("[misplaced-key]", Check("redisinfra:environment: production\n")!.Message);
        MessageAssert.Contains("[yaml-second-document]", Check("config: {}\n---\nconfig: {}\n")!.Message);
        Assert.Null(Check("config: { shop:key: !!binary aGVsbG8= }\n"));
    }

    // Returns the error message, or an empty string if the file is accepted. Any other exception fails the test.
    private string Read(string content)
    {
        _scratch.Write("Pulumi.test.yaml", content);
        try
        {
            var file = StackFile.Read(ProjectFile.Find(_scratch.Path), "test", [], decrypt: null);
            StackConfig.Read(file.Values, FileSystem.Root, "test");
            return "";
        }
        catch (Exception e) when (e is CommandException or SettingsException)
        {
            return e.Message;
        }
    }
}
