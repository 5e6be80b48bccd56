using System.Collections.Immutable;
using System.Text.Json;

namespace RedisInfra.Stacks;

/// <summary>Lists the values that a stack file sets for a deployment, by path. Another spelling of a value gives the same list, so it is not a change.</summary>
internal static class WrittenSettings
{
    /// <param name="binder">The binder that has read the deployment.</param>
    public static ImmutableSortedDictionary<string, WrittenSetting> Of(SettingNode deployment, SettingsBinder binder) =>
        Flatten("", deployment, binder).ToImmutableSortedDictionary(StringComparer.Ordinal);

    private static IEnumerable<KeyValuePair<string, WrittenSetting>> Flatten(string path, SettingNode node, SettingsBinder binder)
    {
        if (node.Value.ValueKind != JsonValueKind.Object)
        {
            var text = SettingsBinder.Text(Canonical(node.Path, node.Value, binder));
            var setting = new WrittenSetting(text, node.Path, IsSecret: binder.Secrets.Contains(node.Path), IsText: binder.Texts.Contains(node.Path));
            return [KeyValuePair.Create(path, setting)];
        }

        // Defaults for another kind of topology or platform do not apply.
        var effective = node["kind"] is { IsSet: true } kind ? node.WithoutOther("kind", SettingsBinder.Text(kind.Value)) : node;
        return effective.Keys
            .Where(key => effective[key].IsSet)
            .SelectMany(key => Flatten(path.Length == 0 ? key : $"{path}.{key}", effective[key], binder));
    }

    private static JsonElement Canonical(string path, JsonElement value, SettingsBinder binder) => value.ValueKind switch
    {
        _ when binder.Canonical.TryGetValue(path, out var canonical) => canonical,
        _ when binder.SingleItems.Contains(path) => JsonSerializer.SerializeToElement(new[] { Canonical($"{path}[0]", value, binder) }),
        JsonValueKind.Array => JsonSerializer.SerializeToElement(
            value.EnumerateArray().Select((item, i) => Canonical($"{path}[{i}]", item, binder))),
        JsonValueKind.Object => JsonSerializer.SerializeToElement(
            value.EnumerateObject().ToDictionary(p => p.Name, p => Canonical($"{path}.{p.Name}", p.Value, binder), StringComparer.Ordinal)),
        _ => value,
    };
}
