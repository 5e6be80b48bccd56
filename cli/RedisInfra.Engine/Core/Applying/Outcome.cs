using System.Collections.Immutable;

namespace RedisInfra.Engine.Core;

/// <summary>The result of an update or a destroy.</summary>
internal sealed record Outcome
{
    public required ImmutableArray<Operation> Done { get; init; }

    public required ImmutableArray<Failure> Failures { get; init; }

    /// <summary>Whether the user interrupted the run.</summary>
    public bool Interrupted { get; init; }

    public bool Succeeded => Failures.IsEmpty && !Interrupted;

    public int Count(OperationKind kind) => Done.Count(o => o.Kind == kind);
}
