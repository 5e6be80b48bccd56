using System.Collections;
using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>
/// Gives a dictionary in the settings its entries: <c>Labels = new SettingsMap&lt;string&gt; { ["team"] = "shop" }</c>. The setting gets an immutable copy.
/// </summary>
/// <typeparam name="TValue">The type of the setting's values.</typeparam>
public sealed class SettingsMap<TValue> : IEnumerable<KeyValuePair<string, TValue>>
{
    // A stack file's maps have the same order, which the hashes of the settings depend on.
    private readonly ImmutableSortedDictionary<string, TValue>.Builder _entries =
        ImmutableSortedDictionary.CreateBuilder<string, TValue>(StringComparer.Ordinal);

    /// <summary>Gets or sets the value of a key.</summary>
    public TValue this[string key]
    {
        get => _entries[key];
        set => _entries[key] = value;
    }

    public static implicit operator ImmutableSortedDictionary<string, TValue>(SettingsMap<TValue> map) => map._entries.ToImmutable();

    /// <summary>Adds an entry.</summary>
    /// <exception cref="ArgumentException">The key already has another value.</exception>
    public void Add(string key, TValue value) => _entries.Add(key, value);

    public IEnumerator<KeyValuePair<string, TValue>> GetEnumerator() => _entries.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
