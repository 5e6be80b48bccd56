using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>Names the first items of a list in a message, and counts the rest.</summary>
internal static class ShortList
{
    /// <summary>Returns text such as "a, b and 3 more".</summary>
    public static string Of<T>(IReadOnlyCollection<T> items, int maxNamed) =>
        OfFirst([.. items.Take(maxNamed)], total: items.Count);

    /// <summary>Returns the same text for a list of which only the first items were kept.</summary>
    public static string OfFirst<T>(IReadOnlyCollection<T> first, long total)
    {
        var named = string.Join(", ", first);
        return total > first.Count ? $"{named} {Rest(total - first.Count)}" : named;
    }

    /// <summary>Returns text such as "and 3 more", for a list with one item on each line.</summary>
    public static string Rest(long count) => string.Create(CultureInfo.InvariantCulture, $"and {count} more");
}
