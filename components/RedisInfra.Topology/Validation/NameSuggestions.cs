using Fastenshtein;

namespace RedisInfra.Topology;

/// <summary>Suggests corrections for misspelled names.</summary>
internal static class NameSuggestions
{
    /// <summary>Returns an error message for an unknown word, with a suggestion and the allowed words.</summary>
    public static string Message(string what, string word, IEnumerable<string> known)
    {
        var ordered = known.Order(StringComparer.Ordinal).ToList();
        var guess = Of(word, ordered) is { } nearest ? $"; did you mean `{nearest}`?" : ".";
        return $"unknown {what}{guess} Allowed: {(ordered.Count == 0 ? "none here" : string.Join(", ", ordered))}";
    }

    /// <summary>Returns the closest known word that does not mean the opposite, or null if none is close enough.</summary>
    public static string? Of(string word, IEnumerable<string> known)
    {
        // Such a word is not misspelled, and is so short that `off` would be close to `aof`, and `on` to `none`.
        if (Opposites.SynonymsOfSwitch(word) is { } synonyms)
            return known.Where(k => synonyms.Contains(k, StringComparer.OrdinalIgnoreCase)).MinBy(k => Distance(word, k));
        return known.Where(k => Distance(word, k) <= Math.Max(2, word.Length / 3) && !Opposites.Are(word, k, Distance)).MinBy(k => Distance(word, k));
    }

    private static int Distance(string left, string right) => Levenshtein.Distance(left.ToUpperInvariant(), right.ToUpperInvariant());
}
