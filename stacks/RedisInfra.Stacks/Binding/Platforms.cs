using System.Collections.Immutable;
using RedisInfra.Components;

namespace RedisInfra.Stacks;

/// <summary>The platforms that a stack file can name.</summary>
internal static class Platforms
{
    /// <summary>Every platform, with its default settings.</summary>
    public static ImmutableArray<RedisPlatform> All =>
        [.. Kinds<RedisPlatform>.All.Values.Select(kind => (RedisPlatform)Activator.CreateInstance(kind)!)];
}
