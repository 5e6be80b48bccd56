using System.Text.RegularExpressions;

namespace RedisInfra.Operations;

/// <summary>Reads the environment from the words of a stack's name, for a stack file or a component that does not state it.</summary>
internal static partial class StackName
{
    public static bool IsProduction(string stack) => HasWord(stack, "prod", "production", "prd");

    public static bool IsStaging(string stack) => HasWord(stack, "stag", "stage", "staging", "stg");

    /// <summary>Whether earlier releases took a stack file of this name for production. It decides for a deployment whose state does not say.</summary>
    public static bool WasProduction(string stack) => Unqualified(stack).StartsWith("prod", StringComparison.OrdinalIgnoreCase);

    private static bool HasWord(string stack, params string[] wanted)
    {
        var words = Word().Matches(Unqualified(stack)).Select(word => word.Value.ToLowerInvariant()).ToList();
        return words.Zip(words.Prepend(""), (word, before) => wanted.Contains(word, StringComparer.Ordinal) && before is not ("non" or "not" or "pre")).Contains(true);
    }

    // The organization and the project say nothing about one of their stacks.
    private static string Unqualified(string stack) => stack[(stack.LastIndexOf('/') + 1)..];

    /// <summary>Matches the words of <c>eu-prod2</c>, <c>shopProd</c> and <c>EUProd</c>.</summary>
    [GeneratedRegex("[A-Z]?[a-z]+|[A-Z]+(?![a-z])", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Word();
}
