using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Tests.Contract;

/// <summary>Flattens JSON into paths such as <c>nodes[].name</c>.</summary>
internal static class JsonPaths
{
    /// <summary>Returns every value below <paramref name="node"/>, objects and arrays included. The items of an array share one path.</summary>
    public static IEnumerable<(string Path, JsonNode? Value)> Of(JsonNode? node, string path = "")
    {
        IEnumerable<(string Path, JsonNode? Value)> children = node switch
        {
            JsonObject map => map.Select(field => (path.Length == 0 ? field.Key : $"{path}.{field.Key}", field.Value)),
            JsonArray list => list.Select(item => ($"{path}[]", item)),
            _ => [],
        };
        return children.SelectMany(child => Of(child.Value, child.Path).Prepend(child));
    }
}
