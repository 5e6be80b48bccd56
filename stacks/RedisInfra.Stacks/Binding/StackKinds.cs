using System.Collections.Immutable;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The values that <c>kind</c> accepts in a stack file. Faster than <see cref="StackSettings"/>, because it loads no descriptions.</summary>
internal static class StackKinds
{
    /// <summary>The values of <c>topology.kind</c>.</summary>
    public static ImmutableArray<string> Topologies => [.. Kinds<RedisTopology>.All.Keys];

    /// <summary>The values of <c>platform.kind</c>.</summary>
    public static ImmutableArray<string> Platforms => [.. Kinds<RedisPlatform>.All.Keys];
}
