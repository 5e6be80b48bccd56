using System.Collections.Immutable;

namespace RedisInfra.DayTwo;

/// <summary>What the Pulumi engine does to one resource.</summary>
/// <param name="Operation">Pulumi's word, such as <c>same</c>, <c>create</c> or <c>delete-replaced</c>.</param>
/// <param name="Changed">The names of the inputs that differ.</param>
internal sealed record PulumiStep(string Operation, string Type, string Name, ImmutableArray<string> Changed);
