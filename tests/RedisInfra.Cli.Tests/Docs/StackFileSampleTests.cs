using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Stacks;
using RedisInfra.Stacks.Tests;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>The stack file samples in the documentation are valid, and the settings that its text names exist.</summary>
public sealed partial class StackFileSampleTests
{
    public static TheoryData<string> Pages { get; } = [.. Manual.Pages.Where(page => Manual.Samples(page, "yaml").Any())];

    [Theory]
    [MemberData(nameof(Pages))]
    public void Every_sample_passes_the_schema_and_the_rules(string page) => Assert.All(Manual.Samples(page, "yaml"), sample => Assert.Equal("", ErrorsOf(sample)));

    [Theory]
    [InlineData("memory: { limt: 1Gi }", "limt")]
    [InlineData("topology: { kind: sentinel, sentinels: 4 }", "[even-sentinels]")]
    [InlineData("redisinfra:verification: { drills: [crash] }", "redisinfra:verification")] // outside `config:`
    [InlineData("config:\n  redisinfra:environment: production", "[production-rule]")]
    public void A_wrong_sample_is_found(string sample, string error) => Assert.Contains(error, ErrorsOf(sample), StringComparison.Ordinal);

    [Fact]
    public void Every_setting_that_the_text_names_exists()
    {
        var groups = StackSettings.Deployment.Select(setting => setting.Name).ToHashSet(StringComparer.Ordinal);
        // This page also names the values of a Helm chart.
        var paths = Manual.Pages.Where(page => page is not "docs/how-to/migrating-from-bitnami.md")
            .SelectMany(page => SettingPath().Matches(Manual.WithoutSamples(Repository.Read(page))))
            .Select(match => match.Groups["path"].Value)
            .Where(path => groups.Contains(path.Split('.')[0]) && Path.GetExtension(path) is not (".conf" or ".crt" or ".key" or ".yml" or ".md"))
            .Distinct(StringComparer.Ordinal).ToList();

        Assert.Contains("memory.limit", paths, StringComparer.Ordinal);
        Assert.All(paths, path => Assert.NotEmpty(StackSettings.Find(path)));
    }

    private static string ErrorsOf(string sample)
    {
        var config = Complete(YamlFile.Parse(sample, "sample"));
        try
        {
            var values = config.ToDictionary(entry => entry.Key, entry => StackFile.Text(entry.Value!), StringComparer.Ordinal);
            StackConfig.Read(values, Repository.Path(""), "sample");
            return StackSchemaValidator.ErrorsOf(new JsonObject { ["config"] = config });
        }
        catch (SettingsException e)
        {
            return e.Message;
        }
    }

    /// <summary>Adds what a sample leaves out: a deployment, its topology and its platform. A sample without <c>config:</c> holds a deployment's settings.</summary>
    private static JsonObject Complete(JsonObject sample)
    {
        var config = sample["config"]?.DeepClone().AsObject() ?? new() { ["redisinfra:deployments"] = new JsonObject { ["sessions"] = sample } };
        var deployments = config["redisinfra:deployments"] ??= new JsonObject { ["sessions"] = new JsonObject() };
        foreach (var (_, deployment) in deployments.AsObject())
        {
            deployment!["topology"] ??= new JsonObject { ["kind"] = "replication", ["replicas"] = 1 };
            if (config["redisinfra:defaults"]?["platform"] is null)
                deployment["platform"] ??= new JsonObject { ["kind"] = "docker" };
        }

        return config;
    }

    /// <summary>Matches a dotted path in backticks, with or without a value.</summary>
    [GeneratedRegex(@"`(?<path>[a-z][A-Za-z]*(\.[A-Za-z][A-Za-z0-9-]*)+)(`|: )", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex SettingPath();
}
