using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>What an update has verified, or in a preview, what it will leave unchanged.</summary>
/// <param name="Drills">By deployment. A preview lacks the deployments that will change.</param>
/// <param name="HasChanged">Whether any deployment is new, was changed or repaired, or gets the drills that were skipped.</param>
internal sealed record UpdateOutcome(ImmutableDictionary<string, DrillHistory> Drills, bool HasChanged)
{
    /// <summary>How many checks passed, and which deployments were not verified. Null if nothing was verified, as in a preview.</summary>
    public string? Summary { get; init; }
}
