using System.Text;
using System.Text.RegularExpressions;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>A key's name with a wildcard for each part that looks like an id, such as <c>user:*:cart</c>.</summary>
/// <param name="Pattern">Has one character for each byte, because a name need not be text.</param>
internal sealed partial record KeyPrefix(string Pattern, char Separator)
{
    public const string Wildcard = "*";

    /// <summary>The number of leading parts that can tell prefixes apart.</summary>
    public const int MaxParts = 4;

    private const int MaxNameLength = 256;
    private const int MaxWordLength = 40;

    // A name is split at the first of these that it contains.
    private const string Separators = ":|/#._-";

    /// <summary>The group of keys that have no prefix, or a prefix that is too rare to list.</summary>
    public static KeyPrefix Other { get; } = new(Wildcard, Separators[0]);

    public string[] Parts => Pattern.Split(Separator);

    [GeneratedRegex("[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}", RegexOptions.None, matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex Uuid { get; }

    // Such as v2, s3 and i18n, but no hexadecimal number.
    [GeneratedRegex(@"\A[G-Zg-z][0-9]{1,2}[a-z]?\z", RegexOptions.None, matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex Abbreviation { get; }

    // A digit, an e-mail address, a control character, a hexadecimal number, or the mixed case of a random token.
    [GeneratedRegex(
        @"[0-9@\x00-\x1f]|\A[a-fA-F]{8,}\z|(?:[a-z][A-Z]+[a-z]?[A-Z].*){2}",
        RegexOptions.None,
        matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex Id { get; }

    // Such as user123 and order_17.
    [GeneratedRegex(@"\A[A-Za-z_.-]{3,}(?=[0-9]+\z)", RegexOptions.None, matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex WordBeforeNumber { get; }

    /// <summary>Returns whether a check, a drill, a workload or a restore wrote the key.</summary>
    public static bool IsOurs(ReadOnlySpan<byte> name) => name.StartsWith("redisinfra:"u8);

    public static KeyPrefix Of(ReadOnlySpan<byte> name)
    {
        var text = Uuid.Replace(WithoutHashTag(name[..Math.Min(name.Length, MaxNameLength)]), Wildcard);
        var separator = Separators.FirstOrDefault(text.Contains, Other.Separator);
        var parts = text.Split(separator, MaxParts + 1);
        for (var i = 0; i < parts.Length; i++)
            parts[i] = i < MaxParts ? WithoutId(parts[i]) : Wildcard;

        var isWholeName = parts is [var only] && !only.EndsWith('*');
        return isWholeName ? Other : Join(parts, separator);
    }

    public KeyPrefix WithWildcardAt(int index)
    {
        var parts = Parts;
        parts[index] = Wildcard;
        return Join(parts, Separator);
    }

    public override string ToString() => this == Other ? "(other keys)" : PrintableText.Of(Encoding.Latin1.GetBytes(Pattern));

    private static KeyPrefix Join(string[] parts, char separator)
    {
        var withoutRepeats = parts.Where((part, i) => i == 0 || part is not Wildcard || parts[i - 1] is not Wildcard);
        var pattern = string.Join(separator, withoutRepeats);
        return pattern is Wildcard ? Other : new(pattern, separator);
    }

    private static string WithoutHashTag(ReadOnlySpan<byte> name)
    {
        var text = Encoding.Latin1.GetString(name);
        return HashSlot.TagOf(name) is { } tag ? text[..tag.Start] + Wildcard + text[tag.End..] : text;
    }

    private static string WithoutId(string part)
    {
        if (part.Length > MaxWordLength)
            return Wildcard;
        if (!Id.IsMatch(part) || Abbreviation.IsMatch(part))
            return part;
        var word = WordBeforeNumber.Match(part).Value;
        return Id.IsMatch(word) ? Wildcard : word + Wildcard;
    }
}
