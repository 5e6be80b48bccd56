using System.Collections;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Utilities;

namespace RedisInfra.Components;

/// <summary>Reads resource arguments of any type as maps and lists, under the names that they have in a manifest.</summary>
internal static class InputReader
{
    private const BindingFlags AnyInstance = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance;

    /// <summary>Returns an output of the value inside an input, or of a plain value.</summary>
    public static Output<object?> Resolve(object? value)
    {
        if (value is Output<object?> output)
            return output;
        for (var type = value?.GetType(); type is not null; type = type.BaseType)
        {
            if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(Input<>))
                return (Output<object?>)typeof(InputReader).GetMethod(nameof(ResolveInput))!.MakeGenericMethod(type.GenericTypeArguments).Invoke(null, [value])!;
        }

        return Output.Create(value);
    }

    public static Output<object?> ResolveInput<T>(Input<T> input) => input.Apply(value => (object?)value);

    /// <summary>Returns a copy of a map's entries, or of the arguments that are set. It is empty for null.</summary>
    public static Dictionary<string, object?> MembersOf(object? value) => value switch
    {
        IDictionary map => map.Keys.Cast<string>().ToDictionary(key => key, key => map[key], StringComparer.Ordinal),
        InputArgs args => InputsOf(args).Where(input => input.Value is not null).ToDictionary(StringComparer.Ordinal),
        _ => new(StringComparer.Ordinal),
    };

    /// <summary>Returns a copy of a list. It is empty for null.</summary>
    public static List<object?> ItemsOf(object? value) => value is IList list ? [.. list.Cast<object?>()] : [];

    /// <summary>Waits for all values in an input, and returns them with sorted keys. An unknown value is left out.</summary>
    public static async Task<JsonNode?> ToJsonAsync(object? input)
    {
        var value = await OutputUtilities.GetValueAsync(Resolve(input));
        if (value is IList)
            return new JsonArray(await Task.WhenAll(ItemsOf(value).Select(ToJsonAsync)));
        if (value is not (IDictionary or InputArgs))
            return JsonSerializer.SerializeToNode(WithoutUnion(value));
        var members = MembersOf(value).OrderBy(member => member.Key, StringComparer.Ordinal)
            .Select(async member => KeyValuePair.Create(member.Key, await ToJsonAsync(member.Value)));
        return new JsonObject((await Task.WhenAll(members)).Where(member => member.Value is not null));
    }

    private static object? WithoutUnion(object? value)
    {
        var type = value?.GetType();
        var isUnion = type is { IsGenericType: true } && type.GetGenericTypeDefinition() == typeof(Union<,>);
        return isUnion ? type!.GetProperty(nameof(Union<,>.Value))!.GetValue(value) : value;
    }

    // The SDK has no public way to list the inputs. It finds them by this attribute, which is on a private field for a list or a map.
    private static IEnumerable<KeyValuePair<string, object?>> InputsOf(InputArgs args) =>
        from member in args.GetType().GetMembers(AnyInstance)
        from attribute in member.CustomAttributes
        where attribute.AttributeType == typeof(InputAttribute)
        select KeyValuePair.Create(
            (string)attribute.ConstructorArguments[0].Value!,
            member is FieldInfo backingField ? backingField.GetValue(args) : ((PropertyInfo)member).GetValue(args));
}
