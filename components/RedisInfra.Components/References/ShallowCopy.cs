using System.Reflection;
using System.Runtime.CompilerServices;

namespace RedisInfra.Components;

/// <summary>Copies settings records and resource arguments of any type, so that the caller's instances stay as they are.</summary>
internal static class ShallowCopy
{
    public static T Of<T>(T value)
        where T : class => (T)MemberwiseClone(value);

    /// <summary>Returns null for a property that was never set, even if its getter creates an empty list on demand.</summary>
    public static object? ValueIfSet(object owner, PropertyInfo property)
    {
        // A list that the getter creates is a different one in each copy.
        var value = property.GetValue(Of(owner));
        return ReferenceEquals(value, property.GetValue(Of(owner))) ? value : null;
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern object MemberwiseClone(object value);
}
