using System.Collections;
using System.Collections.Immutable;
using System.Reflection;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Makes a child's inputs unknown where they contain a placeholder, and secret where they contain a secret reference. It uses only public properties.</summary>
internal sealed class ChildInputs(ResolvedReferences references)
{
    private static readonly ImmutableDictionary<Type, MethodInfo> s_markers = new Dictionary<Type, string>
    {
        [typeof(Input<>)] = nameof(MarkOne),
        [typeof(InputList<>)] = nameof(MarkList),
        [typeof(InputMap<>)] = nameof(MarkMap),
    }.ToImmutableDictionary(entry => entry.Key, entry => typeof(ChildInputs).GetMethod(entry.Value)!);

    public ResourceArgs Mark(ResourceArgs args)
    {
        var copy = ShallowCopy.Of(args);
        foreach (var property in args.GetType().GetProperties().Where(property => property is { SetMethod.IsPublic: true, PropertyType.IsGenericType: true }))
        {
            var type = property.PropertyType;
            if (s_markers.TryGetValue(type.GetGenericTypeDefinition(), out var marker) && ShallowCopy.ValueIfSet(args, property) is { } input)
                property.SetValue(copy, marker.MakeGenericMethod(type.GenericTypeArguments).Invoke(this, [input]));
        }

        return copy;
    }

    public Input<T> MarkOne<T>(Input<T> input) => input.Apply(value => MarkValue(value));

    public InputList<T> MarkList<T>(InputList<T> list) => list.Apply(items => items.IsDefault ? Output.Create(items) : Output.All(items.Select(MarkValue)));

    public InputMap<T> MarkMap<T>(InputMap<T> map) => map.Apply(entries => MarkValue(MarkArgsIn(entries)));

    private static IEnumerable<string> TextsIn(object? value) => value switch
    {
        string text => [text],
        IDictionary map => map.Values.Cast<object?>().SelectMany(TextsIn),
        IList list => list.Cast<object?>().SelectMany(TextsIn),
        _ => [],
    };

    private ImmutableDictionary<string, T> MarkArgsIn<T>(ImmutableDictionary<string, T> entries) => entries.SetItems(
        entries.Where(entry => entry.Value is ResourceArgs).Select(entry => KeyValuePair.Create(entry.Key, (T)(object)Mark((ResourceArgs)(object)entry.Value!))));

    private Output<T> MarkValue<T>(T value) => value is ResourceArgs args ? Output.Create((T)(object)Mark(args)) : references.Mark(value, [.. TextsIn(value)]);
}
