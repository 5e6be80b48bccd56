using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>What a container gets beside the data nodes' servers, which have <c>memory.limit</c> and <c>cpu</c>.</summary>
public sealed record ContainerResources
{
    /// <summary>What it may use at most, and what is reserved: at least 32Mi, for Jobs 128Mi. Default: what it needs.</summary>
    /// <example>128Mi</example>
    public MemorySize? Memory { get; init; }

    /// <summary>The CPU that is reserved. Default: what it needs.</summary>
    /// <example>50m</example>
    public string? Cpu { get; init; }
}
