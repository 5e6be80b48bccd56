using System.Text.RegularExpressions;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// The phrases by which a server's log shows a failure. They are listed only in <c>diagnose.sh</c>, which runs where there is no .NET.
/// This class reads that list, for code that runs where there is no shell.
/// </summary>
internal static partial class LogPhrases
{
    public static string[] OfFullDisk { get; } = Of("disk-full");

    public static string[] OfDiskError { get; } = [.. OfFullDisk, .. Of("disk-unwritable")];

    public static string[] OfFailedFork { get; } = Of("fork-failed");

    public static string[] OfCrash { get; } = [.. Of("server-crashed"), .. Of("out-of-memory")];

    /// <summary>Returns the patterns of the <c>case</c> branch that reports a code.</summary>
    private static string[] Of(string code)
    {
        var script = NodeScripts.All[NodeScripts.Diagnosis];
        var report = script.IndexOf($"[{code}]", StringComparison.Ordinal);
        var branch = Branch().Matches(script).Last(match => match.Index < report);
        return [.. branch.Groups["phrase"].Captures.Select(phrase => phrase.Value)];
    }

    [GeneratedRegex(@"^ *(\*'(?<phrase>[^'\n]+)'\*[ |]*)+\)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Branch();
}
