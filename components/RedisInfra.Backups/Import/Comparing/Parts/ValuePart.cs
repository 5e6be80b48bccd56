using RedisInfra.Client;

namespace RedisInfra.Backups;

/// <summary>A part of a large value that both sides can be asked for, such as a range of a list or some fields of a hash.</summary>
/// <param name="QueriesFor">Returns the queries that a side's version has for the part.</param>
/// <param name="Compare">Returns the difference between the source's replies and the deployment's, or null.</param>
internal sealed record ValuePart(Func<SideReader, KeyQuery[]> QueriesFor, Func<object?[], object?[], string?> Compare)
{
    /// <summary>Returns the replies without what changes by itself, such as a pending entry's idle time.</summary>
    private Func<object?[], object?[]> Essence { get; init; } = replies => replies;

    /// <summary>Returns a part whose replies must be the same.</summary>
    public static ValuePart Of(KeyQuery[] queries) => new(_ => queries, DifferenceBetween);

    /// <summary>Returns a part whose replies must have the same <see cref="Essence"/>.</summary>
    public static ValuePart Of(KeyQuery[] queries, Func<object?[], object?[]> essence) =>
        new(_ => queries, (theirs, ours) => DifferenceBetween(essence(theirs), essence(ours))) { Essence = essence };

    public static string? DifferenceBetween(object? theirs, object? ours) =>
        Replies.HashOf(theirs) == Replies.HashOf(ours) ? null : KeyDifference.OtherValue;

    // The types were the same before the first part.
    public string? DifferenceOf(object?[] theirs, object?[] ours) =>
        HasWrongType(theirs) || HasWrongType(ours) ? KeyDifference.Changing : Compare(theirs, ours);

    /// <summary>Returns a number that changes when the part is written.</summary>
    public ulong VersionOf(object?[] replies) => HasWrongType(replies) ? 0 : (ulong)Replies.HashOf(Essence(replies));

    private static bool HasWrongType(object?[] replies) => replies.OfType<RefusedException>().Any(KeyDifference.IsWrongType);
}
