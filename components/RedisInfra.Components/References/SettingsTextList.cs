using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>A list of strings that also takes other resources' outputs, as items or as the whole list: <c>ClientNamespaces = ["shop", output]</c>.</summary>
[JsonConverter(typeof(SettingValueConverter))]
public sealed class SettingsTextList : SettingsList<string>, ISettingValue
{
    private ImmutableArray<SettingsText> _outputs = [];
    private Output<ImmutableArray<string>>? _whole;

    /// <summary>Creates an empty list.</summary>
    public SettingsTextList()
    {
    }

    internal SettingsTextList(ImmutableArray<string> items)
        : base(items)
    {
    }

    object? ISettingValue.Input => _whole is null && _outputs.IsEmpty
        ? null
        : Output.Tuple(_whole ?? Output.Create(ImmutableArray<string>.Empty), Output.All(_outputs.Select(item => (Input<string>)item)))
            .Apply(parts => parts.Item1.IsDefault ? parts.Item2 : parts.Item1.AddRange(parts.Item2));

    public static implicit operator SettingsTextList(ImmutableArray<string> items) => new(items);

    public static implicit operator SettingsTextList(string[] items) => new([.. items]);

    public static implicit operator SettingsTextList(List<string> items) => new([.. items]);

    public static implicit operator SettingsTextList(Output<ImmutableArray<string>> items) => new() { _whole = items };

    public static implicit operator SettingsTextList(InputList<string> items) => items.ToOutput();

    /// <summary>Adds a string or an output.</summary>
    public void Add(SettingsText item)
    {
        if (item?.Input is null)
            base.Add(item!);
        else
            _outputs = _outputs.Add(item);
    }

    /// <summary>Lists the strings, and then the outputs. Its type is what lets a collection expression have both.</summary>
    /// <exception cref="InvalidOperationException">The whole list is an output.</exception>
    public new IEnumerator<SettingsText> GetEnumerator() => _whole is null
        ? Items.Select(item => (SettingsText)item).Concat(_outputs).GetEnumerator()
        : throw new InvalidOperationException("this list is an output, so it has no plain items");
}
