using System.Collections;
using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>A list in the settings: <c>Keys = ["shop:*"]</c> or <c>Keys = { "shop:*" }</c>. Both replace the default. A component keeps a copy.</summary>
/// <typeparam name="T">The type of the items.</typeparam>
[JsonConverter(typeof(SettingValueConverter))]
public class SettingsList<T> : IReadOnlyList<T>, ISettingValue<ImmutableArray<T>>
{
    private bool _isSet = true;

    /// <summary>Creates an empty list.</summary>
    public SettingsList()
    {
    }

    internal SettingsList(ImmutableArray<T> items) => Items = items;

    public int Count => Items.Length;

    object ISettingValue.Plain => Items;

    bool ISettingValue.IsSet => _isSet;

    internal ImmutableArray<T> Items { get; private set; } = [];

    internal bool IsEmpty => Items.IsEmpty;

    public T this[int index] => Items[index];

    public static implicit operator SettingsList<T>(ImmutableArray<T> items) => new(items);

    public static implicit operator SettingsList<T>(T[] items) => new([.. items]);

    public static implicit operator SettingsList<T>(List<T> items) => new([.. items]);

    public static implicit operator ImmutableArray<T>(SettingsList<T> list) => list.Items;

    /// <summary>Adds an item. The first one replaces the default.</summary>
    public void Add(T item) => (Items, _isSet) = (_isSet ? Items.Add(item) : [item], true);

    public IEnumerator<T> GetEnumerator() => Items.AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    public override bool Equals(object? obj) => obj is SettingsList<T> other && Items.SequenceEqual(other.Items);

    public override int GetHashCode() => Count;

    /// <summary>Returns a property's default, so that <c>Commands = { "read" }</c> does not add to <c>readwrite</c>.</summary>
    internal static SettingsList<T> Default(params ImmutableArray<T> items) => new(items) { _isSet = false };
}
