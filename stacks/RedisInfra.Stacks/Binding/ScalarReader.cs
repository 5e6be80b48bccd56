using System.Globalization;
using System.Text.Json;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Reads the value of a setting that is neither a group nor a list.</summary>
internal static class ScalarReader
{
    /// <summary>Reads a value, or says which values are allowed. Numbers and booleans may be in quotes, and words may be in any letter case.</summary>
    public static bool TryRead(Type type, JsonElement json, out object? value, out string allowed)
    {
        var text = json.ValueKind == JsonValueKind.String ? json.GetString() : null;
        var literal = text ?? json.GetRawText();
        (value, allowed) = type switch
        {
            _ when type == typeof(int) => (
                int.TryParse(literal, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : (object?)null,
                "must be a whole number"),
            _ when type == typeof(long) => (
                long.TryParse(literal, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : (object?)null,
                "must be a whole number"),
            _ when type == typeof(bool) => (
                literal.ToUpperInvariant() switch { "TRUE" or "YES" or "ON" => true, "FALSE" or "NO" or "OFF" => false, _ => null },
                "must be true or false"),
            _ when type == typeof(string) => (text, "must be a string"),
            _ when type == typeof(DirectiveValue) => ((object?)ReadDirectiveValue(json), "must be a string, a number, yes or no"),
            _ when type == typeof(MemorySize) => (MemorySize.TryParse(literal, out var size) ? size : null, SizeText.Explain(literal)),
            _ when type == typeof(TimeSpan) => (Duration.TryParse(text, out var duration) ? duration : null, DurationText.Explain(literal)),
            _ when type.IsEnum => ReadEnum(type, literal),
            _ => throw new NotSupportedException($"settings of type {type} can't be read"),
        };
        return value is not null;
    }

    /// <summary>Returns the canonical spelling of a value. Null if the value is recorded as it was written.</summary>
    public static JsonElement? Canonical(object value, string written) => value switch
    {
        // Earlier releases recorded plain sizes and durations as written, so turning `1024Mi` into `1Gi` would look like a change.
        MemorySize when SizeText.IsPlain(written) => null,
        TimeSpan when DurationText.IsPlain(written) => null,
        MemorySize or TimeSpan or Enum => JsonSerializer.SerializeToElement(WireName.OfValue(value)),
        int or long or bool => JsonSerializer.SerializeToElement(value),
        _ => null,
    };

    private static DirectiveValue? ReadDirectiveValue(JsonElement json)
    {
        if (json.ValueKind == JsonValueKind.String)
            return new DirectiveValue(json.GetString()!);
        if (json.ValueKind == JsonValueKind.Number)
            return new DirectiveValue(json.GetRawText());
        if (json.ValueKind is JsonValueKind.True or JsonValueKind.False)
            return (DirectiveValue)json.GetBoolean();
        return null;
    }

    private static (object? Value, string Allowed) ReadEnum(Type type, string text)
    {
        var names = Enum.GetNames(type).ToDictionary(name => WireName.Of(type, name), StringComparer.OrdinalIgnoreCase);
        return names.TryGetValue(text, out var member)
            ? (Enum.Parse(type, member), "")
            : (null, NameSuggestions.Message("value", text, names.Keys));
    }
}
