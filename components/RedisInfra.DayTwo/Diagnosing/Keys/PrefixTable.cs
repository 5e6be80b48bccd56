using System.Collections.Immutable;

namespace RedisInfra.DayTwo;

/// <summary>Sums keys by prefix in bounded memory. It finds the ids that look like words, such as user names, by their variety.</summary>
internal sealed class PrefixTable
{
    private const int Capacity = 10_000;

    // With more different words than this at one position, only the common words are kept.
    private const int MaxVariety = 50;
    private const int MinKeysOfCommonWord = 10;
    private const double MinShareOfCommonWord = 0.005;

    private Dictionary<KeyPrefix, KeyUsage> _groups = [];

    public void Add(KeyPrefix prefix, KeyUsage usage)
    {
        AddTo(_groups, prefix, usage);
        if (_groups.Count < Capacity)
            return;

        // A word with one key may still get more keys.
        var ranked = Fold(_groups, minKeys: 1).OrderByDescending(group => group.Value.Bytes).ToList();
        _groups = ranked.Take(Capacity / 2).ToDictionary();
        foreach (var (_, rest) in ranked.Skip(Capacity / 2))
            AddTo(_groups, KeyPrefix.Other, rest);
    }

    public ImmutableArray<PrefixUsage> Largest(int count) =>
    [
        .. Fold(_groups, minKeys: 2)
            .OrderByDescending(group => group.Value.Bytes)
            .ThenByDescending(group => group.Value.Keys)
            .ThenBy(group => group.Key.Pattern, StringComparer.Ordinal)
            .Take(count)
            .Select(group => group.Value.Named(group.Key.ToString())),
    ];

    /// <param name="minKeys">The number of keys that must share a word after the first.</param>
    private static Dictionary<KeyPrefix, KeyUsage> Fold(Dictionary<KeyPrefix, KeyUsage> groups, int minKeys)
    {
        for (var position = 0; position < KeyPrefix.MaxParts; position++)
            groups = FoldAt(groups, position, position == 0 ? 1 : minKeys);
        return groups;
    }

    private static Dictionary<KeyPrefix, KeyUsage> FoldAt(Dictionary<KeyPrefix, KeyUsage> groups, int position, int minKeys)
    {
        var folded = new Dictionary<KeyPrefix, KeyUsage>();
        foreach (var siblings in groups.GroupBy(group => Start(group.Key, position), StringComparer.Ordinal))
        {
            var words = siblings.GroupBy(group => group.Key.Parts.ElementAtOrDefault(position), StringComparer.Ordinal).ToList();
            var commonFrom = Math.Max(MinKeysOfCommonWord, MinShareOfCommonWord * CountKeys(siblings));
            var keptFrom = words.Count > MaxVariety ? commonFrom : minKeys;
            foreach (var word in words)
            {
                var isId = word.Key is not null && CountKeys(word) < keptFrom;
                foreach (var (prefix, usage) in word)
                    AddTo(folded, isId ? prefix.WithWildcardAt(position) : prefix, usage);
            }
        }

        return folded;
    }

    private static string Start(KeyPrefix prefix, int parts) => prefix.Separator + string.Join(prefix.Separator, prefix.Parts.Take(parts));

    private static long CountKeys(IEnumerable<KeyValuePair<KeyPrefix, KeyUsage>> groups) => groups.Sum(group => group.Value.Measured);

    private static void AddTo(Dictionary<KeyPrefix, KeyUsage> groups, KeyPrefix prefix, KeyUsage usage) =>
        groups[prefix] = groups.GetValueOrDefault(prefix).Plus(usage);
}
