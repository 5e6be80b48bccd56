using System.Globalization;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Converts a setting and its children to JSON Schema.</summary>
internal static class SettingSchema
{
    public static JsonObject Of(Setting setting)
    {
        var schema = setting.Type switch
        {
            SettingType.Group when setting.Below == StackSettings.Deployment => new() { ["$ref"] = "#/definitions/deployment" },
            SettingType.Group => Group(setting.Below),
            SettingType.Kinds => OneOf(setting),
            SettingType.Map => new() { ["type"] = "object", ["additionalProperties"] = Of(setting.Below[0]) },
            SettingType.List => List(setting),
            SettingType.Choice => Choice(setting),
            SettingType.Number => Number(setting),
            SettingType.Flag => new() { ["type"] = new JsonArray("boolean", "string"), ["pattern"] = InAnyCase(["true", "false", "yes", "no", "on", "off"]) },
            SettingType.Size => new() { ["$ref"] = "#/definitions/size" },
            SettingType.Duration => new() { ["$ref"] = "#/definitions/duration" },
            _ when setting.TakesAnyScalar => new()
            {
                ["anyOf"] = new JsonArray(
                    new JsonObject { ["type"] = new JsonArray("number", "boolean") },
                    new JsonObject { ["$ref"] = "#/definitions/text" }),
            },
            _ => new JsonObject { ["$ref"] = "#/definitions/text" },
        };
        AddIfSet(schema, "description", setting.Description.Length == 0 ? null : setting.Description);
        AddIfSet(schema, "default", setting.Default);
        AddIfSet(schema, "examples", setting.Example is null ? null : new JsonArray(setting.Example.DeepClone()));
        return schema;
    }

    public static JsonObject Group(IEnumerable<Setting> settings) => new()
    {
        ["type"] = "object",
        ["properties"] = new JsonObject(settings.Select(s => KeyValuePair.Create(s.Name, (JsonNode?)Of(s)))),
        ["additionalProperties"] = false,
    };

    public static JsonObject Size() => new()
    {
        ["type"] = new JsonArray("string", "integer"),
        ["pattern"] = SizeText.SchemaPattern,
        ["patternErrorMessage"] = $"Must be {SizeText.Description}.",
    };

    public static JsonObject Duration() => new()
    {
        ["type"] = "string",
        ["pattern"] = $@"^ *(([0-9]+|[0-9]*\.[0-9]+) *(?!M([^A-Za-z]|$))({AnyOf(DurationText.Units)}) *)+$",
        ["patternErrorMessage"] = $"Must be {DurationText.Description}.",
    };

    /// <summary>Returns the schema of a string, which may be an encrypted <c>secure:</c> value.</summary>
    public static JsonObject Text() => new()
    {
        ["anyOf"] = new JsonArray(
            new JsonObject { ["type"] = "string" },
            new JsonObject
            {
                ["type"] = "object",
                ["properties"] = new JsonObject
                {
                    ["secure"] = new JsonObject
                    {
                        ["type"] = "string",
                        ["description"] = "The encrypted value, as `redisinfra config set --secret` or the Pulumi CLI writes it.",
                    },
                },
                ["required"] = new JsonArray("secure"),
                ["additionalProperties"] = false,
            }),
    };

    /// <summary>Returns the schema of a setting with kinds. An unknown kind causes only one error. The kind is optional, because the defaults may set it.</summary>
    private static JsonObject OneOf(Setting setting)
    {
        var kind = new Setting("kind", SettingType.Choice)
        {
            Description = setting.Description,
            Choices = [.. setting.Below.SelectMany(group => group.Below[0].Choices)],
        };
        return new()
        {
            ["type"] = new JsonArray("object", "string"),
            ["pattern"] = InAnyCase(kind.Choices.Select(c => c.Word)),
            ["properties"] = new JsonObject { [kind.Name] = Of(kind) },
            ["if"] = new JsonObject { ["type"] = "object", ["properties"] = new JsonObject { [kind.Name] = Spellings(kind) } },
            ["then"] = new JsonObject { ["anyOf"] = new JsonArray([.. setting.Below.Select(Of)]) },
        };
    }

    // A pattern applies only to a string, which is the single item.
    private static JsonObject List(Setting setting)
    {
        var item = setting.Below[0];
        if (!setting.OrOne)
            return new() { ["type"] = "array", ["items"] = Of(item) };
        var pattern = item.Type == SettingType.Choice ? InAnyCase(item.Choices.Select(c => c.Word)) : "^[^,]*$";
        return new() { ["type"] = new JsonArray("array", "string"), ["pattern"] = pattern, ["items"] = Of(item) };
    }

    private static JsonObject Number(Setting setting)
    {
        var schema = new JsonObject { ["type"] = new JsonArray("integer", "string"), ["pattern"] = "^[-+]?[0-9]+$" };
        AddIfSet(schema, "minimum", setting.Limits?.Least is int least ? JsonValue.Create(least) : null);
        AddIfSet(schema, "maximum", setting.Limits?.Most is int most ? JsonValue.Create(most) : null);
        return schema;
    }

    private static JsonObject Choice(Setting setting)
    {
        var schema = new JsonObject { ["enum"] = Words(setting) };
        if (setting.Choices.Any(c => c.Meaning.Length > 0))
            schema["enumDescriptions"] = new JsonArray([.. setting.Choices.Select(c => JsonValue.Create(c.Meaning))]);

        // The exact words come first, because editors take completions and error messages from the first alternative.
        return new() { ["anyOf"] = new JsonArray(schema, Spellings(setting)) };
    }

    private static JsonObject Spellings(Setting choice) => new() { ["type"] = "string", ["pattern"] = InAnyCase(choice.Choices.Select(c => c.Word)) };

    // Builds a case-insensitive pattern such as [Aa][Bb], because JSON Schema has no flag for ignoring case.
    private static string InAnyCase(IEnumerable<string> words) => $"^({AnyOf(words)})$";

    private static string AnyOf(IEnumerable<string> words) => string.Join('|', words.Select(word => string.Concat(word.Select(CharacterInAnyCase))));

    private static string CharacterInAnyCase(char c) =>
        char.IsAsciiLetter(c) ? $"[{char.ToUpperInvariant(c)}{char.ToLowerInvariant(c)}]" : Escape(c);

    // Editors read these patterns as ECMAScript, which has other escapes and anchors than .NET.
    private static string Escape(char c) => @"\^$.*+?()[]{}|".Contains(c, StringComparison.Ordinal) ? $"\\{c}" : $"{c}";

    // YAML parses an unquoted `1.2` as a number, so numeric choices are also allowed as numbers.
    private static JsonArray Words(Setting choice) => new(
    [
        .. choice.Choices.Select(c => JsonValue.Create(c.Word)),
        .. from c in choice.Choices where decimal.TryParse(c.Word, CultureInfo.InvariantCulture, out _) select JsonNode.Parse(c.Word),
    ]);

    private static void AddIfSet(JsonObject schema, string key, JsonNode? value)
    {
        if (value is not null)
            schema[key] = value.DeepClone();
    }
}
