using System.Text.RegularExpressions;
using RedisInfra.Engine.State;

namespace RedisInfra.Engine.Manifests.Arm;

/// <summary>
/// Placeholders for values that Azure only knows at deployment time.
/// A placeholder passes through the program's strings, and becomes an expression in the template.
/// </summary>
internal static partial class ArmToken
{
    /// <summary>The property of a placeholder from <see cref="Of"/>. The name of its key is the expression.</summary>
    public const string Expression = "expression";

    /// <summary>Returns the placeholder for a resource's id.</summary>
    public static string Id(ResourceKey key) => $"⟦id|{key.Type}|{key.Name}⟧";

    /// <summary>Returns the placeholder for a property of the deployed resource.</summary>
    public static string Property(ResourceKey key, string property) => $"⟦{property}|{key.Type}|{key.Name}⟧";

    /// <summary>Returns the placeholder for an expression that refers to no resource.</summary>
    public static string Of(string expression) => $"⟦{Expression}|arm|{expression}⟧";

    /// <summary>Splits a string into literal text and placeholders. Literal parts have no property.</summary>
    public static IEnumerable<(string Text, string? Property, ResourceKey Key)> Split(string text)
    {
        var at = 0;
        foreach (Match match in Pattern().Matches(text))
        {
            if (match.Index > at)
                yield return (text[at..match.Index], null, default);
            yield return ("", match.Groups["property"].Value, new(match.Groups["type"].Value, match.Groups["name"].Value));
            at = match.Index + match.Length;
        }

        if (at < text.Length)
            yield return (text[at..], null, default);
    }

    [GeneratedRegex("⟦(?<property>[^|⟧]+)\\|(?<type>[^|⟧]+)\\|(?<name>[^|⟧]+)⟧", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Pattern();
}
