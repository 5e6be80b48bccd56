using System.Buffers;
using System.Globalization;
using System.Text;

namespace RedisInfra.Verification;

/// <summary>Shows a name that a client chose, such as a key, so that it cannot act on a terminal.</summary>
internal static class PrintableText
{
    private const int MaxLength = 120;

    public static string Of(string text) => Of(Encoding.UTF8.GetBytes(text));

    /// <summary>Escapes what is not visible UTF-8 text as redis-cli does, and shortens a long name.</summary>
    public static string Of(ReadOnlySpan<byte> name)
    {
        var text = new StringBuilder();
        while (!name.IsEmpty && text.Length < MaxLength)
        {
            var isValid = Rune.DecodeFromUtf8(name, out var rune, out var length) == OperationStatus.Done;
            if (isValid && IsVisible(rune))
                text.Append(rune.Value == '\\' ? @"\\" : rune.ToString());
            else
                AppendEscaped(text, name[..length]);
            name = name[length..];
        }

        return name.IsEmpty ? text.ToString() : $"{text}...";
    }

    /// <summary>Escapes only what could act on a terminal in a line of a log, to which any script can write.</summary>
    public static string OfLine(string line) => string.Concat(
        line.TrimEnd('\r').EnumerateRunes().Select(rune => IsVisible(rune) || rune.Value == '\t' ? rune.ToString() : Of(rune.ToString())));

    private static bool IsVisible(Rune rune) => Rune.GetUnicodeCategory(rune) is not
        (UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.LineSeparator
        or UnicodeCategory.ParagraphSeparator or UnicodeCategory.OtherNotAssigned);

    private static void AppendEscaped(StringBuilder text, ReadOnlySpan<byte> bytes)
    {
        foreach (var value in bytes)
            text.Append(CultureInfo.InvariantCulture, $"\\x{value:x2}");
    }
}
