using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>Builds shell scripts as the platforms install them: each entry point is one file that holds every file that it sources.</summary>
/// <remarks>
/// A script that starts during an update then never mixes two releases. Comments and indentation are removed, because <c>kubectl apply</c> copies a
/// ConfigMap into an annotation of at most 256 KiB.
/// </remarks>
internal static partial class ScriptPacker
{
    /// <summary>The part of the node scripts that bootstraps, repairs and rescales a deployment.</summary>
    public const string Reconciler = "reconciler.sh";

    private const string ReconcilerLoader = "mounted-reconciler.sh";

    /// <summary>The node scripts as pods have them, without the <see cref="Reconciler"/> and the verbs that only the other platforms run.</summary>
    public static string PodEntry => field ??= Join(
        NodeScripts.All.SetItem(Reconciler, $"SCRIPTS_DIGEST={Digest}\n{NodeScripts.All[ReconcilerLoader]}").SetItem("run.sh", "").SetItem("preflight.sh", ""),
        NodeScripts.Entry);

    /// <summary>The <see cref="Reconciler"/> as <see cref="PodEntry"/> loads it in the form Job.</summary>
    public static string MountedReconciler => field ??= $"RECONCILER_DIGEST={Digest}\n{Join(NodeScripts.All, Reconciler)}";

    private static string Digest => field ??=
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Join(NodeScripts.All, NodeScripts.Entry))), 0, 8);

    [GeneratedRegex("""^\. ".*/(?<file>[a-z-]+\.sh)"$""", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex SourceLine { get; }

    /// <summary>Returns an entry point joined with the files that it sources. A line that sources node.sh stays, because that file is installed too.</summary>
    public static string Join(ImmutableSortedDictionary<string, string> sources, string entry) => string.Concat(LinesOf(sources, entry, [entry]));

    /// <summary>Returns a script's lines without comments, blank lines and indentation.</summary>
    public static IEnumerable<string> Compact(string script) =>
        from line in script.Split('\n')
        let code = line.TrimStart(' ')
        where code.Length > 0 && (code[0] != '#' || IsShebangOrUsage(line))
        select code;

    private static IEnumerable<string> LinesOf(ImmutableSortedDictionary<string, string> sources, string file, HashSet<string> joined) =>
        Compact(sources[file]).SelectMany(line =>
        {
            if (line[0] != '.' || SourceLine.Match(line).Groups["file"] is not { Success: true, Value: var sourced and not NodeScripts.Entry })
                return [line + "\n"];
            return joined.Add(sourced) ? LinesOf(sources, sourced, joined) : [];
        });

    // The usage comment is kept, because a script prints it as its help text.
    private static bool IsShebangOrUsage(string line) =>
        line.StartsWith("#!", StringComparison.Ordinal)
        || line.StartsWith("# usage: ", StringComparison.Ordinal)
        || line.StartsWith("#   node.sh ", StringComparison.Ordinal);
}
