using System.Reflection;

namespace RedisInfra.Topology;

/// <summary>One setting of a group: its key, its type and its attributes.</summary>
internal sealed record SettingProperty(PropertyInfo Property)
{
    private readonly Lazy<bool> _mayBeNull = new(() => new NullabilityInfoContext().Create(Property).WriteState != NullabilityState.NotNull);

    /// <summary>The key in a stack file. Empty for an <see cref="InlineAttribute"/> group.</summary>
    public string Key { get; } = Property.IsDefined(typeof(InlineAttribute)) ? "" : WireName.OfKey(Property);

    public SettingsModel Model => field ??= SettingsModel.Of(SettingsModel.PlainTypeOf(Property.PropertyType));

    public BetweenAttribute? Limits { get; } = Property.GetCustomAttribute<BetweenAttribute>();

    public bool IsSecret { get; } = Property.IsDefined(typeof(SecretAttribute));

    public ReferenceAttribute? Reference { get; } = Property.GetCustomAttribute<ReferenceAttribute>();

    public bool MayBeNull => _mayBeNull.Value;

    public bool Has<TAttribute>()
        where TAttribute : Attribute => Property.IsDefined(typeof(TAttribute));

    /// <summary>Returns the plain value.</summary>
    public object? GetValue(object group) => Property.GetValue(group) switch
    {
        ISettingValue wrapped => wrapped.Plain,
        var plain => plain,
    };

    /// <inheritdoc cref="ISettingValue.Input"/>
    public object? GetInput(object group) => (Property.GetValue(group) as ISettingValue)?.Input;

    /// <summary>Sets a plain value in place, so the group must be a new instance that is not shared yet.</summary>
    public void SetValue(object group, object value) => Property.SetValue(group, SettingsModel.Wrap(Property.PropertyType, value));
}
