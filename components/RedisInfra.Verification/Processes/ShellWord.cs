namespace RedisInfra.Verification;

/// <summary>Quotes text for a POSIX shell.</summary>
internal static class ShellWord
{
    /// <summary>Returns the text as one quoted word, whatever it contains.</summary>
    public static string Of(string text) => $"'{WithinQuotes(text)}'";

    /// <summary>Returns a word of a command that a message suggests, with quotes only if it needs them.</summary>
    public static string ForMessage(string text) =>
        text.Length > 0 && text.All(c => char.IsLetterOrDigit(c) || c is '/' or '.' or '_' or '-' or ':' or '@') ? text : Of(text);

    public static string WithinQuotes(string text) => text.Replace("'", @"'\''", StringComparison.Ordinal);
}
