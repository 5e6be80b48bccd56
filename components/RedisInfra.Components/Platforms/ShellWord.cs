namespace RedisInfra.Components;

/// <summary>Texts as sh takes them.</summary>
internal static class ShellWord
{
    /// <summary>One word, whatever is in it.</summary>
    public static string Of(string text) => $"'{WithinQuotes(text)}'";

    public static string WithinQuotes(string text) => text.Replace("'", @"'\''", StringComparison.Ordinal);
}
