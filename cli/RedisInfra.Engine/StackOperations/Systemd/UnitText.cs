namespace RedisInfra.Engine;

/// <summary>Escapes text for a unit file, as systemd.syntax(7) and systemd.service(5) describe.</summary>
internal static class UnitText
{
    /// <summary>Escapes a value in which systemd expands only specifiers.</summary>
    /// <exception cref="CommandException">The text has a control character, which such a value cannot hold.</exception>
    public static string Plain(string text) => text.Any(char.IsControl)
        ? throw CommandException.Usage("unit-path-unsupported", $"{text.ReplaceLineEndings("\\n")}: a systemd unit cannot hold a control character. Rename the directory")
        : text.Replace("%", "%%", StringComparison.Ordinal);

    /// <summary>Quotes one item of a list.</summary>
    public static string Quoted(string text) =>
        $"\"{Plain(text).Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    /// <summary>Returns a command line, in which systemd would also expand variables.</summary>
    public static string Command(params IEnumerable<string> words) =>
        string.Join(' ', words.Select(word => word.Length > 0 && word.All(IsOrdinary) ? word : Quoted(word).Replace("$", "$$", StringComparison.Ordinal)));

    /// <summary>Replaces the characters that a unit's name cannot have.</summary>
    public static string Name(string text) => string.Concat(text.Select(character => character != '/' && IsOrdinary(character) ? character : '_'));

    private static bool IsOrdinary(char character) => char.IsAsciiLetterOrDigit(character) || character is '-' or '_' or '.' or '/';
}
