using System.Collections.Immutable;
using System.Text.RegularExpressions;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Builds the shell scripts as the platforms install them: each entry point is one file that holds every file that it sources.</summary>
/// <remarks>
/// A script that starts during an update then never mixes two releases. Comments and spare spaces are removed, because <c>kubectl apply</c> copies the
/// scripts' ConfigMap into an annotation of at most 256 KiB.
/// </remarks>
internal static partial class InstalledScripts
{
    /// <summary>The node scripts and the platforms' own scripts as they are written, by file name.</summary>
    public static ImmutableSortedDictionary<string, string> Sources { get; } = NodeScripts.All.AddRange(NodeScripts.Read(typeof(InstalledScripts).Assembly));

    /// <summary>The entry points of the node scripts, by file name.</summary>
    public static ImmutableSortedDictionary<string, string> OfNodes { get; } = Join(NodeScripts.Entry, NodeScripts.Diagnosis, NodeScripts.Rehearsal);

    [GeneratedRegex("""^\. ".*/(?<file>[a-z-]+\.sh)"$""", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex SourceLine { get; }

    // Matches either text that must stay as it is, or a space beside an operator.
    [GeneratedRegex(
        """
        (?<kept>
            ^\#.* | \\. | '[^']*' | \$\{[^}]*\}
          | <<(?<end>[A-Z]+)\n (.*\n)*? \k<end>$
          | \$\( ('[^']*' | "[^"]*" | [^)])* \)
          | " (\\. | \$\( ('[^']*' | "[^"]*" | [^)])* \) | [^"])* ")
        | [ ](?=[|;]|&&) | (?<=[|;]|&&)[ ]
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex SpareSpace { get; }

    /// <summary>Returns each entry point joined with the files that it sources, by file name. A line that sources node.sh stays, because that file is installed too.</summary>
    public static ImmutableSortedDictionary<string, string> Join(params IEnumerable<string> entries) =>
        entries.ToImmutableSortedDictionary(entry => entry, entry => JoinWithout(entry, []), StringComparer.Ordinal);

    /// <summary>Returns an entry point joined with the files that it sources, except for some that a platform never needs.</summary>
    public static string JoinWithout(string entry, IEnumerable<string> omitted) => string.Concat(LinesOf(entry, [entry, .. omitted]));

    /// <summary>Returns a script's lines without comments, blank lines, indentation and the spaces around operators.</summary>
    internal static IEnumerable<string> Compact(string script)
    {
        var lines =
            from line in script.Split('\n')
            let code = line.TrimStart(' ')
            where code.Length > 0 && (code[0] != '#' || IsShebangOrUsage(line))
            select code;
        return SpareSpace.Replace(string.Join('\n', lines), "${kept}").Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private static IEnumerable<string> LinesOf(string file, HashSet<string> joined) => Compact(Sources[file]).SelectMany(line =>
    {
        if (line[0] != '.' || SourceLine.Match(line).Groups["file"] is not { Success: true, Value: var sourced and not NodeScripts.Entry })
            return [line + "\n"];
        return joined.Add(sourced) ? LinesOf(sourced, joined) : [];
    });

    // The usage comment is kept, because a script prints it as its help text.
    private static bool IsShebangOrUsage(string line) =>
        line.StartsWith("#!", StringComparison.Ordinal)
        || line.StartsWith("# usage: ", StringComparison.Ordinal)
        || line.StartsWith("#   node.sh ", StringComparison.Ordinal);
}
