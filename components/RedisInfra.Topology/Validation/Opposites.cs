namespace RedisInfra.Topology;

/// <summary>Recognizes names that are spelled alike and mean the opposite, such as <c>eviction</c> and <c>noeviction</c>.</summary>
internal static class Opposites
{
    private static readonly string[] s_on = ["on", "yes", "true", "enabled", "enable", "always"];
    private static readonly string[] s_off = ["off", "no", "false", "disabled", "disable", "never", "none"];
    private static readonly string[] s_negations = ["no", "non", "not", "un", "in", "dis", "pre", "skip", "without"];

    private static readonly (string, string)[] s_pairs =
    [
        ("enable", "disable"), ("allow", "disable"), ("allow", "deny"), ("min", "max"), ("internal", "external"), ("include", "exclude"),
        ("import", "export"), ("show", "hide"), ("read", "write"), ("public", "private"), ("keep", "skip"), ("ingress", "egress"),
    ];

    /// <summary>Returns the words that mean the same as a word such as <c>on</c> or <c>off</c>. Null for any other word.</summary>
    public static IReadOnlyList<string>? SynonymsOfSwitch(string word) =>
        Array.Find([s_on, s_off], words => words.Contains(word, StringComparer.OrdinalIgnoreCase));

    /// <summary>Returns whether reversing the meaning of one name brings it closer to the other.</summary>
    /// <param name="distance">The edit distance.</param>
    public static bool Are(string one, string other, Func<string, string, int> distance)
    {
        (one, other) = (Letters(one), Letters(other));
        var apart = distance(one, other);
        return Reversals(one).Any(reversed => distance(reversed, other) < apart) || Reversals(other).Any(reversed => distance(one, reversed) < apart);
    }

    private static string Letters(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    private static IEnumerable<string> Reversals(string name)
    {
        foreach (var negation in s_negations.Where(negation => name.StartsWith(negation, StringComparison.Ordinal)))
            yield return name[negation.Length..];
        foreach (var (word, opposite) in s_pairs)
            yield return name.Replace(word, opposite, StringComparison.Ordinal);
    }
}
