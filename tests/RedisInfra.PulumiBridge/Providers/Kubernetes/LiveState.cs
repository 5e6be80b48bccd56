using System.Globalization;
using System.Text.Json.Nodes;

namespace RedisInfra.PulumiBridge.Providers.Kubernetes;

/// <summary>Prepares the two sides of the real provider's <c>Diff</c>: the stored live object, and the new inputs.</summary>
internal static class LiveState
{
    private static readonly (string Suffix, decimal Factor)[] s_units =
        [("Ki", 1 << 10), ("Mi", 1 << 20), ("Gi", 1 << 30), ("m", 0.001m), ("k", 1e3m), ("M", 1e6m), ("G", 1e9m), ("", 1)];

    /// <summary>Reduces the stored live object to the keys of the stored inputs, and each list to their length.</summary>
    public static JsonObject Pruned(Checkpoint stored) =>
        Comparable(Prune(stored.Live, stored.Inputs, HasTypedForm(stored.Inputs))!.AsObject());

    /// <summary>Drops the empty maps and lists that a built-in kind's typed form drops.</summary>
    public static JsonObject Comparable(JsonObject manifest) =>
        HasTypedForm(manifest) ? WithoutEmpty(manifest)!.AsObject() : manifest;

    // The provider sends a Secret's and a custom resource's inputs as they are.
    private static bool HasTypedForm(JsonObject manifest)
    {
        var apiVersion = manifest.TextAt("apiVersion");
        var isBuiltIn = !apiVersion.Contains('.') || apiVersion.Contains(".k8s.io/", StringComparison.Ordinal);
        return isBuiltIn && manifest.Kind() is not "Secret";
    }

    private static JsonNode? Prune(JsonNode? live, JsonNode? input, bool isTyped) => (live, input) switch
    {
        (JsonObject found, JsonObject members) => new JsonObject(members
            .Select(member => KeyValuePair.Create(member.Key, Prune(found[member.Key], member.Value, isTyped)))
            .Where(member => member.Value is not null)),
        (JsonArray found, JsonArray items) => new JsonArray([.. found.Zip(items, (a, b) => Prune(a, b, isTyped))]),
        _ when isTyped && IsNormalizedAs(input, live) => input?.DeepClone(),
        _ => live?.DeepClone(),
    };

    // The double has no typed forms, so it takes the API server's normalization for theirs.
    private static bool IsNormalizedAs(JsonNode? input, JsonNode? live) => live is null
        ? $"{input}" is "" or "false" or "0"
        : QuantityOf($"{input}") is { } amount && amount == QuantityOf($"{live}");

    private static decimal? QuantityOf(string text)
    {
        var (suffix, factor) = s_units.First(unit => text.EndsWith(unit.Suffix, StringComparison.Ordinal));
        return decimal.TryParse(text[..^suffix.Length], CultureInfo.InvariantCulture, out var number) ? number * factor : null;
    }

    private static JsonNode? WithoutEmpty(JsonNode? value) => value switch
    {
        JsonObject members => new JsonObject(members
            .Select(member => KeyValuePair.Create(member.Key, WithoutEmpty(member.Value)))
            .Where(member => member.Value is not (JsonObject { Count: 0 } or JsonArray { Count: 0 }))),
        JsonArray items => new JsonArray([.. items.Select(WithoutEmpty)]),
        _ => value?.DeepClone(),
    };
}
