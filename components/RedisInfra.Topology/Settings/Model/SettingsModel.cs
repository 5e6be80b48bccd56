using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Reflection;

namespace RedisInfra.Topology;

/// <summary>
/// A C# type as settings: how it nests, and which of its properties are settings. Binding, the schema, validation and the deployment record all read
/// this model, so a new setting needs only a new property. <see cref="SettingEntry"/> walks the values of an instance.
/// </summary>
internal sealed class SettingsModel
{
    private static readonly ConcurrentDictionary<Type, SettingsModel> s_models = new();

    private SettingsModel(Type type)
    {
        Type = type;
        Shape = type switch
        {
            _ when type == typeof(string) => SettingShape.Scalar,
            _ when type.IsAssignableTo(typeof(IDictionary)) => SettingShape.Map,
            _ when type.IsAssignableTo(typeof(IEnumerable)) => SettingShape.List,
            _ => type.IsValueType ? SettingShape.Scalar : SettingShape.Group,
        };
        Settings = Shape == SettingShape.Group ? SettingsOf(type) : [];
    }

    /// <summary>The type, without <see cref="Nullable{T}"/>.</summary>
    public Type Type { get; }

    public SettingShape Shape { get; }

    /// <summary>The settings of a group, in the order of their declaration. Empty for any other shape.</summary>
    public ImmutableArray<SettingProperty> Settings { get; }

    /// <summary>The settings in the order of their keys, which is the order of the schema and of binding errors.</summary>
    public IEnumerable<SettingProperty> SortedSettings => Settings.OrderBy(setting => setting.Key, StringComparer.Ordinal);

    /// <summary>The model of the values in a list or a map.</summary>
    public SettingsModel Item => Of(Type.GenericTypeArguments[^1]);

    /// <summary>Whether the type accepts any string, or a collection of strings.</summary>
    public bool IsText => Type == typeof(string) || (Shape is SettingShape.List or SettingShape.Map && Item.IsText);

    /// <summary>Whether this is a list of words, which a stack file may also write as one item without brackets.</summary>
    public bool TakesSingleItem => Shape == SettingShape.List && (Item.Type == typeof(string) || Item.Type.IsEnum);

    public static SettingsModel Of(Type type) => s_models.GetOrAdd(Nullable.GetUnderlyingType(type) ?? type, static each => new(each));

    /// <summary>Returns an instance that has the defaults.</summary>
    public object CreateDefault() => Activator.CreateInstance(Type)!;

    /// <summary>Returns the type inside an <see cref="ISettingValue"/>, or else the type itself.</summary>
    public static Type PlainTypeOf(Type type) => type.GetInterface(typeof(ISettingValue<>).Name)?.GenericTypeArguments[0] ?? type;

    /// <summary>Converts a value of <see cref="PlainTypeOf"/> to the type.</summary>
    public static object Wrap(Type type, object plain) => type.IsAssignableTo(typeof(ISettingValue))
        ? type.GetConstructor(BindingFlags.Instance | BindingFlags.NonPublic, [PlainTypeOf(type)])!.Invoke([plain])
        : plain;

    private static ImmutableArray<SettingProperty> SettingsOf(Type group) =>
    [
        .. from property in @group.GetProperties(BindingFlags.Public | BindingFlags.Instance)
           where property is { GetMethod.IsPublic: true, SetMethod.IsPublic: true } && property.GetIndexParameters().Length == 0
           select new SettingProperty(property),
    ];
}
