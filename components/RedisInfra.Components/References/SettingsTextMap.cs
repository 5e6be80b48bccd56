using System.Collections;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>A map of strings that also takes other resources' outputs, as values or as the whole map: <c>Labels = { ["team"] = output }</c>.</summary>
[JsonConverter(typeof(SettingValueConverter))]
[SuppressMessage("Naming", "CA1710", Justification = "Pulumi calls its dictionaries maps.")]
public sealed class SettingsTextMap : IReadOnlyDictionary<string, string>, ISettingValue<ImmutableSortedDictionary<string, string>>
{
    private ImmutableDictionary<string, SettingsText> _outputs = [];
    private Output<ImmutableDictionary<string, string>>? _whole;

    /// <summary>Creates an empty map.</summary>
    public SettingsTextMap()
    {
    }

    internal SettingsTextMap(IEnumerable<KeyValuePair<string, string>> entries) => Entries = Entries.AddRange(entries);

    int IReadOnlyCollection<KeyValuePair<string, string>>.Count => Entries.Count;

    IEnumerable<string> IReadOnlyDictionary<string, string>.Keys => Entries.Keys;

    IEnumerable<string> IReadOnlyDictionary<string, string>.Values => Entries.Values;

    object ISettingValue.Plain => Entries;

    object? ISettingValue.Input => _whole is null && _outputs.IsEmpty
        ? null
        : Output.Tuple(_whole ?? Output.Create(ImmutableDictionary<string, string>.Empty), Output.All(_outputs.Select(ReadEntry)))
            .Apply(parts => (parts.Item1 ?? []).SetItems(parts.Item2));

    /// <summary>The entries that are not outputs, in ordinal order.</summary>
    internal ImmutableSortedDictionary<string, string> Entries { get; private set; } = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>Gets or sets the string or the output under a key.</summary>
    public SettingsText this[string key]
    {
        get => _outputs.GetValueOrDefault(key) ?? Entries[key];
        set => (Entries, _outputs) = value?.Input is null ? (Entries.SetItem(key, value!), _outputs.Remove(key)) : (Entries.Remove(key), _outputs.SetItem(key, value));
    }

    string IReadOnlyDictionary<string, string>.this[string key] => Entries[key];

    public static implicit operator SettingsTextMap(SettingsMap<string> entries) => new(entries);

    public static implicit operator SettingsTextMap(Dictionary<string, string> entries) => new(entries);

    public static implicit operator SettingsTextMap(ImmutableSortedDictionary<string, string> entries) => new(entries);

    public static implicit operator SettingsTextMap(Output<ImmutableDictionary<string, string>> entries) => new() { _whole = entries };

    public static implicit operator SettingsTextMap(InputMap<string> entries) => entries.ToOutput();

    /// <summary>Sets the string or the output under a key.</summary>
    public void Add(string key, SettingsText value) => this[key] = value;

    bool IReadOnlyDictionary<string, string>.ContainsKey(string key) => Entries.ContainsKey(key);

    bool IReadOnlyDictionary<string, string>.TryGetValue(string key, [MaybeNullWhen(false)] out string value) => Entries.TryGetValue(key, out value);

    IEnumerator<KeyValuePair<string, string>> IEnumerable<KeyValuePair<string, string>>.GetEnumerator() => Entries.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => Entries.GetEnumerator();

    public override bool Equals(object? obj) => obj is SettingsTextMap other && Entries.SequenceEqual(other.Entries);

    public override int GetHashCode() => Entries.Count;

    private static Output<KeyValuePair<string, string>> ReadEntry(KeyValuePair<string, SettingsText> entry) =>
        ((Input<string>)entry.Value).Apply(value => KeyValuePair.Create(entry.Key, value));
}
