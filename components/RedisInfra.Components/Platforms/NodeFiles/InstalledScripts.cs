using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The shell scripts that the platforms install, as <see cref="ScriptPacker"/> builds them.</summary>
internal static class InstalledScripts
{
    /// <summary>The node scripts and the platforms' own scripts as they are written, by file name.</summary>
    public static ImmutableSortedDictionary<string, string> Sources { get; } = NodeScripts.All.AddRange(NodeScripts.Read(typeof(InstalledScripts).Assembly));

    /// <summary>The entry points of the node scripts, by file name.</summary>
    public static ImmutableSortedDictionary<string, string> OfNodes { get; } = Join(NodeScripts.Entry, NodeScripts.Diagnosis, NodeScripts.Rehearsal);

    /// <summary>Returns each entry point joined with the files that it sources, by file name.</summary>
    public static ImmutableSortedDictionary<string, string> Join(params IEnumerable<string> entries) =>
        entries.ToImmutableSortedDictionary(entry => entry, entry => ScriptPacker.Join(Sources, entry), StringComparer.Ordinal);
}
