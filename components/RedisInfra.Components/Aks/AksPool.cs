using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>An autoscaling node pool of an AKS cluster.</summary>
public sealed record AksPool
{
    /// <summary>The name of a Redis pool: up to 12 lower-case letters and digits. Default: <c>redis</c>. The system pool has a fixed name.</summary>
    /// <example>redis2</example>
    public string? Name { get; init; }

    /// <summary>The VM size. A Redis pool defaults to 4 vCPUs with 32 GiB, because Redis needs memory.</summary>
    public string VmSize { get; init; } = "Standard_E4ds_v5";

    /// <summary>The minimum number of nodes. Default 3, one in each zone.</summary>
    public int Min { get; init; } = 3;

    /// <summary>The maximum number of nodes. Default 9, or 5 for the system pool.</summary>
    public int Max { get; init; } = 9;

    /// <summary>Availability zones. Default: 1, 2 and 3.</summary>
    public SettingsList<int> Zones { get; init; } = SettingsList<int>.Default(1, 2, 3);
}
