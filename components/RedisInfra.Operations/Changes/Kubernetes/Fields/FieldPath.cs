using System.Collections.Immutable;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace RedisInfra.Operations;

/// <summary>A field as the API server names it in a conflict, such as <c>.spec.containers[name="redis"].image</c>.</summary>
/// <param name="Steps">For a map, the key. For a list, an object with the fields that identify the item.</param>
internal sealed partial record FieldPath(string Text, ImmutableArray<JsonNode> Steps)
{
    /// <summary>Reads a path along the manifest that has the field, because a key may contain dots.</summary>
    /// <returns>Null if the manifest lacks the field.</returns>
    public static FieldPath? Parse(string text, JsonNode manifest)
    {
        var steps = new List<JsonNode>();
        JsonNode? node = manifest;
        for (var rest = text; rest.Length > 0;)
        {
            if (FirstStep(rest, node) is not var (step, length))
                return null;
            steps.Add(step);
            node = Follow(node, step);
            rest = rest[length..];
        }

        return new(text.TrimStart('.'), [.. steps]);
    }

    public JsonNode? ValueIn(JsonNode? manifest) => Steps.Aggregate(manifest, Follow);

    /// <summary>Returns the strategic merge patch that removes the field.</summary>
    /// <param name="depth">The number of steps that lead to the patch's root.</param>
    public JsonNode? Removal(int depth) => Steps.Skip(depth).Reverse().Aggregate(default(JsonNode), Enclose);

    private static (JsonNode Step, int Length)? FirstStep(string path, JsonNode? node)
    {
        if (node is JsonObject map)
        {
            var key = map.Select(member => member.Key).Where(name => StartsWithKey(path, name)).MaxBy(name => name.Length);
            return key is null ? null : (JsonValue.Create(key), key.Length + 1);
        }

        if (ListItem().Match(path) is not { Success: true } item)
            return null;
        var values = item.Groups["value"].Captures.Select(value => JsonNode.Parse(value.Value));
        var names = item.Groups["name"].Captures.Select(name => name.Value);
        return (new JsonObject(names.Zip(values, KeyValuePair.Create)), item.Length);
    }

    private static bool StartsWithKey(string path, string key) =>
        path.StartsWith($".{key}", StringComparison.Ordinal) && path.ElementAtOrDefault(key.Length + 1) is '\0' or '.' or '[';

    // A manifest may leave out an identifying field that has a default, such as a port's protocol.
    private static JsonNode? Follow(JsonNode? node, JsonNode step) => step is JsonObject id
        ? (node as JsonArray)?.FirstOrDefault(item => id.All(field => item?[field.Key] is not { } value || $"{value}" == $"{field.Value}"))
        : (node as JsonObject)?[$"{step}"];

    private static JsonNode Enclose(JsonNode? inner, JsonNode step)
    {
        if (step is not JsonObject id)
            return new JsonObject { [$"{step}"] = inner };
        var members = id.Concat(inner as JsonObject ?? []);
        return new JsonArray(new JsonObject(members.Select(member => KeyValuePair.Create(member.Key, member.Value?.DeepClone()))));
    }

    [GeneratedRegex("""^\[((?<name>\w+)=(?<value>"[^"\\]*"|\d+),?)+\]""", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex ListItem();
}
