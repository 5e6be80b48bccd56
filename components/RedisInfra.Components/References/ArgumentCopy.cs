using System.Collections;
using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Copies a component's arguments with their lists and maps, which the program may go on to change.</summary>
internal static class ArgumentCopy
{
    /// <param name="replace">Returns another plain value for the reference at a path, or null.</param>
    public static T Of<T>(T args, Func<string, object?>? replace = null)
        where T : ResourceArgs => (T)Copy(new("", args), replace ?? (_ => null));

    private static object Copy(SettingEntry entry, Func<string, object?> replace)
    {
        // A list or a map is immutable here, and has these methods whatever its items are.
        object With(object collection, object key, SettingEntry item) =>
            collection.GetType().GetMethod(nameof(ImmutableArray<>.SetItem))!.Invoke(collection, [key, Copy(item, replace)])!;

        if (entry.Shape == SettingShape.Group)
            return CopyGroup(entry, replace);
        var keys = entry.Value is IDictionary map ? map.Keys.Cast<object>() : Enumerable.InfiniteSequence(0, 1).Cast<object>();
        return keys.Zip(entry.Children).Aggregate(entry.Value!, (collection, item) => With(collection, item.First, item.Second));
    }

    // Scalars are left as they are, because setting a property to its own default could make it count as set.
    private static object CopyGroup(SettingEntry group, Func<string, object?> replace)
    {
        var copy = ShallowCopy.Of(group.Value!);
        foreach (var child in group.Children)
        {
            var setting = child.Setting!;
            var given = setting.Property.GetValue(copy) as ISettingValue;
            if (setting.Reference is not null && replace(child.Path) is { } replacement)
                setting.SetValue(copy, replacement);
            else if (child.Shape == SettingShape.Group || (given is not null && child.Children.Any(item => item.Shape == SettingShape.Group)))
                setting.SetValue(copy, Copy(child, replace));
            else if (given is IEnumerable)
                setting.Property.SetValue(copy, ShallowCopy.Of(given));
        }

        return copy;
    }
}
