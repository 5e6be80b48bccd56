using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>The directives of Redis 7.0, the oldest supported version. A server does not start with a directive that it does not know.</summary>
internal static class DirectiveCatalog
{
    /// <summary>All directives, by name.</summary>
    public static ImmutableSortedDictionary<string, KnownDirective> All { get; } = EmbeddedText.Lines("directives.txt")
        .Select(KnownDirective.Parse).ToImmutableSortedDictionary(d => d.Name, d => d, StringComparer.Ordinal);

    /// <summary>The directives that a stack file may set.</summary>
    public static IEnumerable<KnownDirective> Free => All.Values.Where(d => d.Form is not null);

    internal static string CurrentName(string name) => All.GetValueOrDefault(name)?.NewName ?? name;
}
