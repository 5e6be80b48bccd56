using System.Text.Json.Serialization;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Memory and CPU for a container other than a data node's server, which uses <c>memory.limit</c> and <c>cpu</c>.</summary>
public sealed record ContainerResources
{
    /// <summary>The memory request and limit: at least 32Mi, 64Mi for proxies and the form Job, 128Mi for other Jobs, and 160Mi for the gateway. Default: depends on the container's role.</summary>
    /// <example>128Mi</example>
    public MemorySize? Memory { get; init; }

    /// <summary>The CPU request. Default: depends on the container's role.</summary>
    /// <example>50m</example>
    public string? Cpu { get; init; }

    /// <summary>The CPU limit, which a ResourceQuota on <c>limits.cpu</c> requires. It also caps the default request. Default: no limit.</summary>
    /// <example>500m</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? CpuLimit { get; init; }
}
