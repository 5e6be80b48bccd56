using System.Collections.Immutable;

namespace RedisInfra.Operations;

/// <summary>One thing that is wrong with a deployment.</summary>
/// <param name="Code">The stable name of the kind of finding, which <c>explain</c> describes.</param>
/// <param name="Summary">One sentence that names the culprit.</param>
internal sealed record Finding(Severity Severity, string Code, string Summary)
{
    public string Deployment { get; init; } = "";

    public ImmutableArray<string> Evidence { get; init; } = [];

    /// <summary>What to change. Null if the summary says it.</summary>
    public string? Advice { get; init; }

    /// <summary>The command to run next. It changes no data.</summary>
    public required string Next { get; init; }
}
