namespace RedisInfra.Verification;

/// <summary>Quotes a word of a Windows command line.</summary>
internal static class WindowsArgument
{
    // A doubled quote keeps cmd.exe inside the quoted text, and the program reads it as one quote. Backslashes before a quote are doubled for the program.
    public static string Quote(string word) => word.Length > 0 && word.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.')
        ? word
        : $"\"{string.Join("\"\"", word.Split('"').Select(part => part + part[part.TrimEnd('\\').Length..]))}\"";
}
