using System.Collections;
using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>A value in a settings record, with its stack file path.</summary>
/// <param name="Path">Empty for a deployment's top level.</param>
/// <param name="Setting">The setting that has the value. Null for an item of a list or a map, and for the value that a walk starts from.</param>
internal sealed record SettingEntry(string Path, object? Value, SettingProperty? Setting = null)
{
    /// <summary>The shape of the value. Null counts as a scalar.</summary>
    public SettingShape Shape => Value is null ? SettingShape.Scalar : SettingsModel.Of(Value.GetType()).Shape;

    /// <summary>Whether the value is a <c>default</c> <see cref="ImmutableArray{T}"/>, which throws on any use.</summary>
    public bool IsUninitializedList => Value is ValueType and IList && Value.Equals(SettingsModel.Of(Value.GetType()).CreateDefault());

    /// <summary>The entries directly below this one.</summary>
    public IEnumerable<SettingEntry> Children => Shape switch
    {
        SettingShape.Group => SettingsModel.Of(Value!.GetType()).Settings.Select(setting => new SettingEntry(Below(setting.Key), setting.GetValue(Value), setting)),
        SettingShape.Map when Value is IDictionary map => map.Keys.Cast<object>().Select(key => new SettingEntry(Below(WireName.OfValue(key)), map[key])),
        SettingShape.List when !IsUninitializedList => ((IEnumerable)Value!).Cast<object?>().Select((item, i) => new SettingEntry($"{Path}[{i}]", item)),
        _ => [],
    };

    /// <summary>Returns this entry and all entries below it, depth first.</summary>
    /// <param name="enters">Decides whether to walk an entry's children. By default, all are walked.</param>
    public IEnumerable<SettingEntry> Walk(Func<SettingEntry, bool>? enters = null) =>
        enters?.Invoke(this) == false ? [this] : Children.SelectMany(child => child.Walk(enters)).Prepend(this);

    public string Below(string key) => Path.Length == 0 ? key : $"{Path}.{key}";
}
