using System.Text.Json.Serialization;

namespace RedisInfra.Components;

/// <summary>The family of Managed Redis SKUs, which determines the ratio of memory to vCPUs.</summary>
public enum PerformanceFamily
{
    /// <summary>4 GB of memory for each vCPU.</summary>
    Balanced,

    /// <summary>8 GB for each vCPU.</summary>
    [JsonStringEnumMemberName("memory-optimized")]
    MemoryOptimized,

    /// <summary>2 GB for each vCPU.</summary>
    [JsonStringEnumMemberName("compute-optimized")]
    ComputeOptimized,

    /// <summary>Rarely read values are stored on NVMe. Keys stay in memory.</summary>
    [JsonStringEnumMemberName("flash-optimized")]
    FlashOptimized,
}
