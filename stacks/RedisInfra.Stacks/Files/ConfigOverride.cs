using System.Globalization;
using System.Text.Json.Nodes;

namespace RedisInfra.Stacks;

/// <summary>One <c>-c KEY=VALUE</c>, which overrides a setting of the stack file for this run.</summary>
internal sealed record ConfigOverride(ConfigPath Path, string Value)
{
    public static ConfigOverride Parse(string text)
    {
        try
        {
            var (path, length) = ConfigPath.Parse(text, end: '=');
            return length < text.Length
                ? new(path, text[(length + 1)..])
                : throw new FormatException("the '=' and the value are missing");
        }
        catch (FormatException e)
        {
            throw CommandException.Usage("invalid-override", $"-c {text}: {e.Message}: write KEY=VALUE, as in -c redisinfra:deployments.cache.memory.limit=256Mi");
        }
    }

    /// <summary>Writes the value into <paramref name="settings"/>, whose keys include their namespace.</summary>
    public void Apply(JsonObject settings, string project)
    {
        var key = Namespaced((string)Path.Segments[0], project);
        if (Path.Segments.Length == 1)
        {
            settings[key] = Value;
            return;
        }

        var root = settings[key] is JsonValue ? null : settings[key]?.DeepClone();
        settings[key] = With(root, 1);
    }

    public static string Namespaced(string key, string project) =>
        key.Contains(':', StringComparison.Ordinal) ? key : $"{project}:{key}";

    /// <summary>Returns <paramref name="node"/> with the value set at the path's segments from <paramref name="depth"/> on.</summary>
    private JsonNode? With(JsonNode? node, int depth)
    {
        if (depth == Path.Segments.Length)
            return Typed(Value);
        return (Path.Segments[depth], node) switch
        {
            (int index, null or JsonArray) => With((JsonArray?)node ?? [], index, depth),
            (string name, null or JsonObject) => With((JsonObject?)node ?? [], name, depth),
            (int index, _) => throw Mismatch(depth, $"is not a list, so it has no item [{index}]"),
            var (name, _) => throw Mismatch(depth, $"is not a mapping, so it has no key '{name}'"),
        };
    }

    private JsonArray With(JsonArray list, int index, int depth)
    {
        if (index > list.Count)
            throw Mismatch(depth, $"the list has {list.Count} items, so the next index is [{list.Count}]");
        var value = With(index < list.Count ? list[index]?.DeepClone() : null, depth + 1);
        if (index < list.Count)
            list[index] = value;
        else
            list.Add(value);
        return list;
    }

    private JsonObject With(JsonObject map, string name, int depth)
    {
        map[name] = With(KindShorthand.Expand(name, map[name]?.DeepClone()), depth + 1);
        return map;
    }

    private CommandException Mismatch(int depth, string what) =>
        CommandException.Usage("invalid-override", $"-c {Path}: {new ConfigPath(Path.Segments[..depth])}: {what}");

    /// <summary>Gives the text the type that the Pulumi CLI would. A number with a leading zero stays a string.</summary>
    private static JsonNode? Typed(string value) => value switch
    {
        ['[', .., ']'] or ['{', .., '}'] => YamlFlow.Parse(value),
        "true" => JsonValue.Create(true),
        "false" => JsonValue.Create(false),
        ['0', _, ..] => JsonValue.Create(value),
        _ when long.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) => JsonValue.Create(number),
        _ => JsonValue.Create(value),
    };
}
