using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>Any JSON value at any setting is accepted or gets an error message, and never crashes the reader.</summary>
public sealed class WrongValueTypeTests
{
    private static readonly string s_long = new('x', 5000);

    private static readonly ImmutableArray<string> s_values =
    [
        "null", "true", "false", "7", "-1", "0", "7.5", "2147483647", "-2147483648", "9223372036854775807", "99999999999999999999", "1e999",
        "\"\"", "\"7\"", "\"text\"", "\"yes\"", "\"on\"", "\"off\"", "\"y\"", "\"true\"", "\"5s\"", "\"256Mi\"", "\"a\\nb\"", "\"\\u0000\"", $"\"{s_long}\"",
        "[]", "[[]]", "[null]", "[7]", "[\"text\"]", "{}", "{\"a\":1}", "{\"kind\":[\"local\"]}", "{\"secure\":7}",
    ];

    public static TheoryData<string> Paths { get; } = [.. SettingPath.ForWrongValues.Select(p => p.ToString())];

    [Theory, Runs(Tier.Ci)]
    [MemberData(nameof(Paths))]
    public void Any_value_is_accepted_or_refused_with_its_path(string place)
    {
        var path = SettingPath.All.First(p => p.ToString() == place);
        foreach (var value in s_values)
        {
            var written = path.With(JsonNode.Parse(value)).ToJsonString();
            var wrong = IsWrong(path.Type, value);
            AssertRefusedIfWrong(wrong, value, $"redisinfra:deployments.x.{path.Text}", defaults: "{}", written);
            AssertRefusedIfWrong(wrong, value, $"redisinfra:defaults.{path.Text}", written, deployment: "{}");
            // An invalid default is refused even if the deployment overrides it.
            AssertRefusedIfWrong(wrong, value, $"redisinfra:defaults.{path.Text}", written, path.With(ValidValue(path)).ToJsonString());
        }
    }

    [Theory]
    [InlineData("redisinfra:defaults")]
    [InlineData("redisinfra:deployments")]
    [InlineData("redisinfra:environment")]
    [InlineData("redisinfra:cluster")]
    [InlineData("redisinfra:verification")]
    [InlineData("redisinfra:verification", "drills")]
    [InlineData("redisinfra:verification", "budgets")]
    [InlineData("redisinfra:cluster", "aks")]
    [InlineData("redisinfra:cluster", "context")]
    public void Any_value_of_a_top_level_key_is_accepted_or_refused(string key, string? below = null)
    {
        string[] malformed = ["", "{", "[1,", "{\"a\":1,\"a\":2}", "\"\\ud800\"", new string('[', 100)];
        foreach (var value in s_values.Concat(malformed).Where(v => below is null || v.Length is > 0 and < 20))
        {
            var config = Config("""{ "platform": { "kind": "local" } }""", """{ "topology": { "kind": "standalone" } }""");
            config[key] = below is null ? value : $$"""{ "{{below}}": {{value}} }""";
            ErrorsOf(config);
        }
    }

    [Theory]
    [InlineData("\"7\"")]
    [InlineData("null")]
    [InlineData("7")]
    public void A_deployment_that_is_not_a_mapping_is_refused(string deployment)
    {
        var errors = ErrorsOf(Config("{}", deployment));
        Assert.NotNull(errors);
        Assert.Contains(errors, e => e.Path.StartsWith("redisinfra:deployments.x", StringComparison.Ordinal));
    }

    [Fact]
    public void A_key_that_is_written_twice_is_refused()
    {
        var errors = ErrorsOf(Config("{}", """{ "topology": { "kind": "standalone", "kind": "cluster" } }"""));
        Assert.Contains(errors!, e => e.Path == "redisinfra:deployments" && e.Message.Contains("kind", StringComparison.Ordinal));
    }

    private static void AssertRefusedIfWrong(bool wrong, string value, string path, string defaults, string deployment)
    {
        var errors = ErrorsOf(Config(defaults, deployment));
        Assert.True(
            !wrong || errors?.Any(e => e.Path.StartsWith(path, StringComparison.Ordinal)) == true,
            $"{path}: {value}: the errors were: {string.Join(" | ", errors ?? [])}");
    }

    // Returns null if the configuration is accepted. Any other exception fails the test.
    private static IReadOnlyList<SettingError>? ErrorsOf(Dictionary<string, string> config)
    {
        try
        {
            StackConfig.Read(config, FileSystem.Root, "test");
            return null;
        }
        catch (SettingsException e)
        {
            Assert.All(e.Errors, error => Assert.NotEqual("", error.Message));
            return e.Errors;
        }
    }

    private static Dictionary<string, string> Config(string defaults, string deployment) => new(StringComparer.Ordinal)
    {
        ["redisinfra:defaults"] = defaults,
        ["redisinfra:deployments"] = $$"""{ "x": {{deployment}} }""",
    };

    // Whether the JSON value must be refused because of its type. Other values may be accepted or refused.
    private static bool IsWrong(Type type, string value)
    {
        var isText = value[0] == '"';
        var isScalar = value[0] is not ('[' or '{');
        if (value == "null")
            return false;
        if (SettingPath.IsList(type))
            return value[0] != '[' && !(isText && SettingsModel.Of(type).TakesSingleItem);
        if (SettingPath.IsMap(type) || type == typeof(object))
            return value[0] != '{';
        if (type == typeof(string))
            return !isText;
        if (type == typeof(DirectiveValue))
            return !isScalar;
        if (type == typeof(bool))
            return value is not ("true" or "false" or "\"true\"" or "\"yes\"" or "\"on\"" or "\"off\"");
        if (type == typeof(int))
        {
            var isFractionOrTooLarge = value.Length > 11 || value.Contains('.') || value.Contains('e');
            return !isScalar || (isText && value != "\"7\"") || value is "true" or "false" || isFractionOrTooLarge;
        }

        if (type == typeof(MemorySize))
            return !isScalar || value is "true" or "false" or "7.5" or "-1" or "1e999" or "\"text\"" or "\"yes\"";
        if (type == typeof(TimeSpan))
            return value is not "\"5s\"";
        if (type.IsEnum || type.IsAbstract)
            return !isText || value is "\"text\"" or "\"yes\"" or "\"\"";
        return value[0] != '{';
    }

    private static JsonNode? ValidValue(SettingPath path) => path.Type switch
    {
        { IsAbstract: true } => path.Keys[0] == "topology" ? path.Topology : path.Platform,
        var type when type == typeof(object) => new JsonObject { ["kind"] = path.Keys[0] == "topology" ? path.Topology : path.Platform },
        var type when SettingPath.IsList(type) => new JsonArray(),
        var type when type == typeof(string) => "text",
        var type when type == typeof(bool) => true,
        var type when type == typeof(int) || type == typeof(DirectiveValue) => 3,
        var type when type == typeof(MemorySize) => "256Mi",
        var type when type == typeof(TimeSpan) => "5s",
        { IsEnum: true } type => WireName.Of(type, Enum.GetNames(type)[0]),
        _ => new JsonObject(),
    };
}
