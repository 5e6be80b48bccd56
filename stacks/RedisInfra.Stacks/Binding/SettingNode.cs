using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Stacks;

/// <summary>
/// One position in the configuration, as layers in order of precedence: the deployment's own value, then the default. Objects
/// are merged key by key. Each layer keeps its path in the stack file, so that an error points to the right line.
/// </summary>
internal sealed record SettingNode(ImmutableArray<(string Path, JsonElement Value)> Layers)
{
    /// <summary>Whether any layer has a value. A JSON <c>null</c> counts as unset.</summary>
    public bool IsSet => Layers.Length > 0;

    /// <summary>The stack file path of the effective value.</summary>
    public string Path => Layers[0].Path;

    /// <summary>The effective value, which is the first layer's.</summary>
    public JsonElement Value => Layers[0].Value;

    /// <summary>The layers that are objects.</summary>
    public IEnumerable<(string Path, JsonElement Value)> Objects =>
        Layers.Where(l => l.Value.ValueKind == JsonValueKind.Object);

    /// <summary>The keys of all layers that are objects, each once.</summary>
    public IEnumerable<string> Keys =>
        Objects.SelectMany(layer => layer.Value.EnumerateObject()).Select(property => property.Name).Distinct(StringComparer.Ordinal);

    /// <summary>Returns the child under a key. Its layers are those that set the key.</summary>
    public SettingNode this[string key] => new(
        [.. from layer in Objects
            let value = layer.Value.TryGetProperty(key, out var found) ? found : default
            where value.ValueKind is not (JsonValueKind.Undefined or JsonValueKind.Null)
            select (PathOf(layer.Path, key), value)]);

    /// <summary>Returns a deployment's node with the long form of each <see cref="KindShorthand"/>.</summary>
    public SettingNode WithKindsExpanded() => new([.. Layers.Select(layer => layer with { Value = ExpandKinds(layer.Value) })]);

    /// <summary>Returns this node with all text in lower case.</summary>
    public SettingNode ToLowerCase() => new([.. Layers.Select(layer => layer with { Value = LowerCase(layer.Value) })]);

    /// <summary>Drops the layers that have another value under a key. Letter case is ignored.</summary>
    public SettingNode WithoutOther(string key, string value) =>
        new([.. Layers.Where(layer => TextUnder(layer.Value, key) is not { } other || other.Equals(value, StringComparison.OrdinalIgnoreCase))]);

    /// <summary>Keeps only the layers that have this value under a key. Letter case is ignored.</summary>
    public SettingNode Only(string key, string value) =>
        new([.. Layers.Where(layer => value.Equals(TextUnder(layer.Value, key), StringComparison.OrdinalIgnoreCase))]);

    private static JsonElement ExpandKinds(JsonElement value) =>
        value.ValueKind == JsonValueKind.Object ? JsonSerializer.SerializeToElement(KindShorthand.ExpandIn(JsonObject.Create(value)!)) : value;

    private static JsonElement LowerCase(JsonElement value) =>
        JsonSerializer.SerializeToElement(JsonElement.Parse(value.GetRawText().ToLowerInvariant()));

    private static string? TextUnder(JsonElement layer, string key) =>
        layer.ValueKind == JsonValueKind.Object && layer.TryGetProperty(key, out var found) && found.ValueKind == JsonValueKind.String
            ? found.GetString()
            : null;

    private static string PathOf(string path, string key) => path.EndsWith(':') ? path + key : $"{path}.{key}";
}
