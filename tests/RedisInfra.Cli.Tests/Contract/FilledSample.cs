using System.Collections;
using System.Collections.Immutable;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Contract;

/// <summary>Builds an object with every property set and one item in every collection, so that its JSON leaves out no field.</summary>
/// <param name="variant">Which member each enum takes.</param>
internal sealed class FilledSample(int variant)
{
    /// <summary>The value of every string, and so the key of every map.</summary>
    public const string Text = "NAME";

    /// <summary>More than any enum has members.</summary>
    private const int Variants = 16;

    /// <summary>Returns samples that together use every member of every enum.</summary>
    public static IEnumerable<T> AllOf<T>() => Enumerable.Range(0, Variants).Select(variant => (T)new FilledSample(variant).Create(typeof(T)));

    private object Create(Type declared)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        return type switch
        {
            { IsEnum: true } => Member(Enum.GetValues(type)),
            { IsPrimitive: true } => Convert.ChangeType(1, type),
            { IsArray: true } => ArrayOf(type.GetElementType()!),
            _ when type == typeof(string) => Text,
            _ when type == typeof(DateTimeOffset) => DateTimeOffset.UnixEpoch,
            _ when type == typeof(TimeSpan) => TimeSpan.FromSeconds(1),
            _ when type == typeof(JsonNode) => new JsonObject(),
            _ when type.IsAssignableTo(typeof(ISettingValue)) => SettingsModel.Wrap(type, Create(SettingsModel.PlainTypeOf(type))),
            _ when type == typeof(SortedDictionary<DrillKind, DrillBudget>) => new SortedDictionary<DrillKind, DrillBudget> { [(DrillKind)Create(typeof(DrillKind))] = (DrillBudget)Create(typeof(DrillBudget)) },
            _ when typeof(IEnumerable).IsAssignableFrom(type) => Collection(type),
            _ => Record(type),
        };
    }

    private object Member(Array members)
    {
        Assert.InRange(members.Length, 1, Variants);
        return members.GetValue(variant % members.Length)!;
    }

    private Array ArrayOf(Type item)
    {
        var array = Array.CreateInstance(item, 1);
        array.SetValue(Create(item), 0);
        return array;
    }

    private object Collection(Type type)
    {
        var arguments = type.GetGenericArguments();
        var immutable = type;
        if (type.IsInterface)
        {
            var definition = arguments.Length == 1 ? typeof(ImmutableList<>) : typeof(ImmutableDictionary<,>);
            immutable = definition.MakeGenericType(arguments);
        }

        var empty = immutable.GetField("Empty")?.GetValue(null) ?? throw new NotSupportedException($"{type} is not an immutable collection");
        return immutable.GetMethod("Add", arguments)!.Invoke(empty, [.. arguments.Select(Create)])!;
    }

    private object Record(Type type)
    {
        var constructor = type.GetConstructors().MinBy(c => c.GetParameters().Length);
        var sample = constructor?.Invoke([.. constructor.GetParameters().Select(p => Create(p.ParameterType))]) ?? Activator.CreateInstance(type)!;
        // A format's version keeps its real value, and a gateway is never serialized. A password is kept apart from the settings.
        var properties = type.GetProperties(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance)
            .Where(p => p.GetMethod!.IsPublic || p.IsDefined(typeof(JsonIncludeAttribute)))
            .Where(p => p.PropertyType != typeof(SettingsText) || p.GetCustomAttribute<JsonIgnoreAttribute>()?.Condition != JsonIgnoreCondition.Always);
        foreach (var property in properties.Where(p => p.CanWrite && p.Name is not ("Schema" or "Gateway")))
            property.SetValue(sample, Create(property.PropertyType));
        return sample;
    }
}
