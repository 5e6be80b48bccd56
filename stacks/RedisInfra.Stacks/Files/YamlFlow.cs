using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Stacks;

/// <summary>Formats and parses single-line (flow-style) YAML values. Strings are quoted only if they would otherwise be misread.</summary>
internal static class YamlFlow
{
    private static readonly JsonSerializerOptions s_readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static string Of(JsonNode? value) => value switch
    {
        JsonObject map => $"{{ {string.Join(", ", map.Select(m => $"{Text(m.Key)}: {Of(m.Value)}"))} }}",
        JsonArray list => $"[{string.Join(", ", list.Select(Of))}]",
        JsonValue scalar when scalar.TryGetValue<string>(out var text) => Text(text),
        _ => value?.ToJsonString() ?? "null",
    };

    /// <summary>Formats a string, with quotes if it would be read as anything else.</summary>
    public static string Text(string text) =>
        Read(text) is JsonValue value && value.TryGetValue<string>(out var read) && read == text ? text : Json(text);

    /// <summary>Returns user input unchanged if it is a YAML value other than null, and as a quoted string otherwise.</summary>
    public static string Typed(string value) => Read(value) is null ? Json(value) : value;

    /// <summary>Formats a value as JSON, which is valid YAML.</summary>
    public static string Json(object value) => JsonSerializer.Serialize(value, s_readable);

    /// <summary>Parses user input into the value that the stack file would hold.</summary>
    public static JsonNode? Parse(string value) => Read(value) ?? JsonValue.Create(value);

    private static JsonNode? Read(string value)
    {
        try
        {
            var read = YamlFile.Parse($"{{ value: {value} }}", "");
            return read.Count == 1 ? read["value"]?.DeepClone() : null;
        }
        catch (CommandException)
        {
            return null;
        }
    }
}
