using System.Collections.Immutable;
using RedisInfra.Engine.Core;

namespace RedisInfra.Engine;

/// <summary>What <c>drift</c> found, and what it could not compare.</summary>
/// <param name="Plan">The changes with which an update would undo the drift.</param>
internal sealed record DriftReport(Plan Plan)
{
    /// <summary>The deployments with <see cref="UnplannedDirectives"/>, which an update leaves as they are.</summary>
    public ImmutableArray<Operation> Unplanned { get; init; } = [];

    /// <summary>Why the platform's resources were not compared, or only in part.</summary>
    public ImmutableArray<string> SkippedResources { get; init; } = [];

    /// <summary>Why a deployment's directives could not be read.</summary>
    public ImmutableArray<string> Unanswered { get; init; } = [];

    public IEnumerable<Operation> Changes => Plan.Changes.Concat(Unplanned);
}
