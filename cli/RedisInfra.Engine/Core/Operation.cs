using System.Collections.Immutable;
using RedisInfra.Engine.State;

namespace RedisInfra.Engine.Core;

/// <summary>One thing to do, or done.</summary>
internal sealed record Operation(OperationKind Kind, ResourceKey Resource)
{
    /// <summary>Names of the inputs that differ; never their values, which may be secret.</summary>
    public ImmutableArray<string> Changed { get; init; } = [];

    /// <summary>In what reality differs from the state, a line each, where it is repaired for that.</summary>
    public string? Difference { get; init; }

    /// <summary>Whether it deletes or replaces something that holds data.</summary>
    public bool LosesData { get; init; }
}
