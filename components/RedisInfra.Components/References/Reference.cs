using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>A setting that may take another resource's output, in one instance of its record. Values are JSON here, so that one type serves all shapes.</summary>
/// <param name="Plain">The part of the value that is not an output.</param>
/// <param name="Input">The part that is an output. Null if there is none.</param>
internal sealed record Reference(string Path, SettingProperty Setting, object? Plain, object? Input)
{
    public string PlaceholderJson => Setting.Model.Shape switch
    {
        SettingShape.Scalar => JsonSerializer.Serialize(Setting.Reference!.Placeholder),
        SettingShape.List => JsonSerializer.Serialize<string[]>([Setting.Reference!.Placeholder]),
        _ => $$"""{"{{Placeholder.Text}}":"{{Placeholder.Text}}"}""",
    };

    /// <summary>Lists the references in a component's arguments.</summary>
    public static IEnumerable<Reference> In(ResourceArgs args) =>
        from entry in new SettingEntry("", args).Walk()
        where entry.Shape == SettingShape.Group
        from setting in SettingsModel.Of(entry.Value!.GetType()).Settings
        where setting.Reference is not null
        select new Reference(entry.Below(setting.Key), setting, setting.GetValue(entry.Value!), setting.GetInput(entry.Value!));

    /// <summary>Returns the strings in a value, including null for a missing one.</summary>
    public static IEnumerable<string?> TextsIn(string json) => JsonElement.Parse(json) switch
    {
        { ValueKind: JsonValueKind.Array } list => list.EnumerateArray().Select(item => item.GetString()),
        { ValueKind: JsonValueKind.Object } map => map.EnumerateObject().Select(entry => entry.Value.GetString()),
        var text => [text.GetString()],
    };

    public Output<string> ReadInput() => Input switch
    {
        Output<ImmutableArray<string>> list => list.Apply(items => JsonSerializer.Serialize(items)),
        Output<ImmutableDictionary<string, string>> map => map.Apply(entries => JsonSerializer.Serialize(entries.ToImmutableSortedDictionary(StringComparer.Ordinal))),
        _ => ((Input<string>)Input!).Apply(text => JsonSerializer.Serialize(text)),
    };

    /// <summary>Returns the setting's value. The input replaces a single plain value, and is added to a list or a map.</summary>
    public object? Combine(string json) => Plain switch
    {
        ImmutableArray<string> list => list.AddRange(JsonSerializer.Deserialize<string[]>(json)!),
        ImmutableSortedDictionary<string, string> map => map.SetItems(JsonSerializer.Deserialize<Dictionary<string, string>>(json)!),
        _ => JsonSerializer.Deserialize<string>(json),
    };
}
