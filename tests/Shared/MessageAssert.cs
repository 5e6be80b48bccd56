using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace RedisInfra.Tests;

/// <summary>
/// Checks messages by the facts that any wording must contain: paths, values, names, numbers, commands and codes.
/// Facts are separated by " ... " and may appear in any order, as in "topology.shards: 2 ... 3 ... 100 ... [out-of-range]".
/// </summary>
internal static class MessageAssert
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(10);

    /// <summary>Tells whether one line of the text has all the facts.</summary>
    public static bool Has(string facts, string? text) => Find(facts, text) is not null;

    /// <summary>Asserts that one line of the text has all the facts.</summary>
    public static void Contains(string facts, string? text) => Assert.True(Has(facts, text), $"No line has \"{facts}\" in:\n{text}");

    /// <summary>Asserts that one line of the text has all the facts, and that its wording is in the test class's snapshot.</summary>
    public static void Verify(string facts, string? text, [CallerMemberName] string test = "", [CallerFilePath] string caller = "")
    {
        Contains(facts, text);
        var line = Find(facts, text)!.Trim();
        var temporaryPath = Regex.Escape(Path.GetTempPath()) + @"[\w.-]+(?<inside>(\\[\w.-]+)*)";
        var portable = Regex.Replace(line, temporaryPath, path => $"TMP{path.Groups["inside"].Value.Replace('\\', '/')}", RegexOptions.ExplicitCapture, s_timeout);
        Snapshot.HasMessage(portable, test, caller);
    }

    private static string? Find(string facts, string? text) =>
        text?.Split('\n').FirstOrDefault(line => facts.Split(" ... ").All(fact => ContainsFact(fact, line)));

    // A fact must not be a part of a longer word or number: "10" is not in "100", and "1" is not in "node-1" or "1.5".
    private static bool ContainsFact(string fact, string line)
    {
        var before = fact[0] switch
        {
            var first when char.IsDigit(first) => @"(?<![\w.-])",
            var first when char.IsLetter(first) => @"\b",
            _ => "",
        };
        var after = char.IsLetterOrDigit(fact[^1]) ? @"(?!\w|\.\d)" : "";
        return Regex.IsMatch(line, before + Regex.Escape(fact) + after, RegexOptions.None, s_timeout);
    }
}
