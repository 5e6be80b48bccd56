using System.Reflection;

namespace RedisInfra.Topology;

/// <summary>One setting of a group: its key, its type and its attributes.</summary>
internal sealed record SettingProperty(PropertyInfo Property)
{
    private readonly Lazy<bool> _mayBeNull = new(() => new NullabilityInfoContext().Create(Property).WriteState != NullabilityState.NotNull);

    /// <summary>The key in a stack file.</summary>
    public string Key { get; } = WireName.OfKey(Property);

    public SettingsModel Model => SettingsModel.Of(Property.PropertyType);

    public BetweenAttribute? Limits { get; init; } = Property.GetCustomAttribute<BetweenAttribute>();

    public bool IsSecret => Has<SecretAttribute>();

    public ReferenceAttribute? Reference { get; } = Property.GetCustomAttribute<ReferenceAttribute>();

    /// <summary>
    /// The property that takes this reference as an output: <c>NAMEFrom</c>. This assembly cannot name Pulumi's types, so its records have an internal
    /// <c>NAMEInput</c> instead, behind an extension property. Null for any other setting.
    /// </summary>
    public PropertyInfo? Input => Reference is null
        ? null
        : Property.DeclaringType!.GetProperty($"{Property.Name}From") ?? Property.DeclaringType.GetProperty($"{Property.Name}Input", BindingFlags.Instance | BindingFlags.NonPublic);

    public bool MayBeNull => _mayBeNull.Value;

    /// <summary>The group's property that includes this setting (<see cref="IncludeSettingsAttribute"/>). Null if the group declares the setting.</summary>
    public PropertyInfo? Holder { get; init; }

    public bool Has<TAttribute>()
        where TAttribute : Attribute => Property.IsDefined(typeof(TAttribute));

    public object? GetValue(object group) => Property.GetValue(OwnerIn(group));

    /// <summary>Sets the value in place, so the group must be a new instance that is not shared yet.</summary>
    public void SetValue(object group, object value) => Property.SetValue(OwnerIn(group), value);

    private object OwnerIn(object group) => Holder?.GetValue(group) ?? group;
}
