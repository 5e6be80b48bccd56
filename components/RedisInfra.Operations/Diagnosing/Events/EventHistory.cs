using System.Collections.Immutable;

namespace RedisInfra.Operations;

/// <summary>A deployment's restarts and role changes, oldest first.</summary>
/// <param name="Limits">What could not be read and why, one sentence each.</param>
internal sealed record EventHistory(ImmutableArray<LifecycleEvent> Events, ImmutableArray<string> Limits);
