using System.Collections;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>A map in the settings: <c>Users = { ["shop"] = new() { Keys = ["shop:*"] } }</c>. A component keeps a copy.</summary>
/// <typeparam name="TValue">The type of the values.</typeparam>
[JsonConverter(typeof(SettingValueConverter))]
[SuppressMessage("Naming", "CA1710", Justification = "Pulumi calls its dictionaries maps.")]
public sealed class SettingsMap<TValue> : IReadOnlyDictionary<string, TValue>, ISettingValue<ImmutableSortedDictionary<string, TValue>>
{
    private bool _isSet = true;

    /// <summary>Creates an empty map.</summary>
    public SettingsMap()
    {
    }

    internal SettingsMap(IEnumerable<KeyValuePair<string, TValue>> entries) => Entries = Entries.AddRange(entries);

    public int Count => Entries.Count;

    public IEnumerable<string> Keys => Entries.Keys;

    public IEnumerable<TValue> Values => Entries.Values;

    object ISettingValue.Plain => Entries;

    bool ISettingValue.IsSet => _isSet;

    /// <summary>The entries in ordinal order, which the hashes of the settings depend on.</summary>
    internal ImmutableSortedDictionary<string, TValue> Entries { get; private set; } = ImmutableSortedDictionary.Create<string, TValue>(StringComparer.Ordinal);

    internal bool IsEmpty => Entries.IsEmpty;

    public TValue this[string key]
    {
        get => Entries[key];
        set => (Entries, _isSet) = (Entries.SetItem(key, value), true);
    }

    public static implicit operator SettingsMap<TValue>(ImmutableSortedDictionary<string, TValue> entries) => new(entries);

    public static implicit operator SettingsMap<TValue>(Dictionary<string, TValue> entries) => new(entries);

    public static implicit operator ImmutableSortedDictionary<string, TValue>(SettingsMap<TValue> map) => map.Entries;

    /// <summary>Adds an entry.</summary>
    /// <exception cref="ArgumentException">The key already has another value.</exception>
    public void Add(string key, TValue value) => (Entries, _isSet) = (Entries.Add(key, value), true);

    public bool ContainsKey(string key) => Entries.ContainsKey(key);

    public bool TryGetValue(string key, [MaybeNullWhen(false)] out TValue value) => Entries.TryGetValue(key, out value);

    public IEnumerator<KeyValuePair<string, TValue>> GetEnumerator() => Entries.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    public override bool Equals(object? obj) => obj is SettingsMap<TValue> other && Entries.SequenceEqual(other.Entries);

    public override int GetHashCode() => Count;

    /// <inheritdoc cref="ISettingValue.IsSet"/>
    internal static SettingsMap<TValue> Default() => new() { _isSet = false };
}
