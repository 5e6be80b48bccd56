using System.Text.Json.Nodes;

namespace RedisInfra.Stacks;

/// <summary>Reads <c>topology: sentinel</c> as <c>topology: { kind: sentinel }</c>, and a platform alike.</summary>
internal static class KindShorthand
{
    public const string Kind = "kind";

    /// <summary>Returns a deployment's setting in its long form. Any other value is returned unchanged.</summary>
    public static JsonNode? Expand(string key, JsonNode? value) => IsShort(key, value) ? new JsonObject { [Kind] = value!.DeepClone() } : value;

    /// <summary>Returns a deployment's settings, or the defaults, with the long form of each.</summary>
    public static JsonObject ExpandIn(JsonObject settings) =>
        new(settings.Select(setting => KeyValuePair.Create(setting.Key, Expand(setting.Key, setting.Value?.DeepClone()))));

    /// <summary>Returns a setting of the platform in a deployment's settings, or null if it is not set.</summary>
    public static string? PlatformSetting(JsonNode? settings, string name) =>
        (Expand("platform", (settings as JsonObject)?["platform"]) as JsonObject)?[name]?.ToString();

    /// <summary>Rewrites a short form above a path in a stack file's text, so that an edit of that path keeps the kind.</summary>
    /// <inheritdoc cref="YamlEdit.Set"/>
    public static string ExpandAbove(string text, string[] path)
    {
        JsonNode? node = YamlFile.Parse(text, "");
        for (var depth = 0; depth < path.Length - 1; depth++)
        {
            node = (node as JsonObject)?[path[depth]];
            if (IsShort(path[depth], node))
                return YamlEdit.Set(text, path.AsSpan(..(depth + 1)), YamlFlow.Of(Expand(path[depth], node)));
        }

        return text;
    }

    private static bool IsShort(string key, JsonNode? value) =>
        key is "topology" or "platform" && value is JsonValue scalar && scalar.TryGetValue<string>(out _);
}
