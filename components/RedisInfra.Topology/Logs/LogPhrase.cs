using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>The wordings by which a log line shows one event. C# and a shell find the same lines.</summary>
/// <param name="wordings">Literal text, in which three dots stand for anything. One wording in the line is enough.</param>
internal sealed partial class LogPhrase(params string[] wordings)
{
    private readonly string[] _wordings = wordings;
    private readonly string[][] _parts = Array.ConvertAll(wordings, wording => wording.Split("..."));

    /// <summary>The patterns of a <c>case</c> branch that matches the same lines as <see cref="IsIn"/>.</summary>
    public string ShellPatterns => string.Join(" | ", _parts.Select(parts => $"*{string.Join('*', parts.Select(Quote))}*"));

    [GeneratedRegex("""[$`"\\]""", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex SpecialInDoubleQuotes { get; }

    public bool IsIn(string line) => Array.Exists(_parts, parts => HasInOrder(line, parts));

    public LogPhrase Or(LogPhrase other) => new([.. _wordings, .. other._wordings]);

    private static bool HasInOrder(ReadOnlySpan<char> line, string[] parts)
    {
        foreach (var part in parts)
        {
            var index = line.IndexOf(part, StringComparison.Ordinal);
            if (index < 0)
                return false;
            line = line[(index + part.Length)..];
        }

        return true;
    }

    // Quotes as the released script did. Other bytes would make every deployment install its scripts again.
    private static string Quote(string text)
    {
        var isPlainWord = text.All(letter => char.IsAsciiLetter(letter) || letter == '-');
        if (isPlainWord)
            return text;
        var hasApostrophe = text.Contains('\'', StringComparison.Ordinal);
        return hasApostrophe ? $"\"{SpecialInDoubleQuotes.Replace(text, @"\$0")}\"" : $"'{text}'";
    }
}
