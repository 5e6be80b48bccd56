using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Lets <c>Keys = { "a" }</c> add to a list argument for which "not set" and "empty" mean different things.</summary>
internal static class OptionalList
{
    // Any addition gives a list a new output. The table is shared, because a program may copy an unset list to other arguments.
    private static readonly ConditionalWeakTable<InputList<string>, Output<ImmutableArray<string>>> s_initialOutputs = [];

    /// <summary>Returns a list that counts as not set until something is added to it, even if that is an empty list.</summary>
    public static InputList<string> CreateUnset()
    {
        var list = new InputList<string>();
        s_initialOutputs.Add(list, list.ToOutput());
        return list;
    }

    /// <summary>Returns the items, or null if the list is not set.</summary>
    public static Output<ImmutableArray<string>?> Read(InputList<string> list)
    {
        var isUnset = s_initialOutputs.TryGetValue(list, out var initial) && ReferenceEquals(initial, list.ToOutput());
        return isUnset ? Output.Create(default(ImmutableArray<string>?)) : list.Apply(items => (ImmutableArray<string>?)items);
    }
}
