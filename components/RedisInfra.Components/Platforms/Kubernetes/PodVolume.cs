namespace RedisInfra.Components;

/// <summary>Files of yours in each data node's pod, for the server and what runs beside it, only to read. It names one of a ConfigMap, a Secret and a claim.</summary>
public sealed record PodVolume
{
    /// <summary>Its name in the pod.</summary>
    /// <example>logs</example>
    public required string Name { get; init; }

    /// <summary>Where containers find it.</summary>
    /// <example>/etc/logs</example>
    public required string Path { get; init; }

    /// <summary>A ConfigMap of the namespace.</summary>
    /// <example>fluent-bit</example>
    public string? ConfigMap { get; init; }

    /// <summary>A Secret of the namespace.</summary>
    /// <example>registry-token</example>
    public string? Secret { get; init; }

    /// <summary>A PersistentVolumeClaim of the namespace that several pods may read.</summary>
    /// <example>shared-files</example>
    public string? Claim { get; init; }
}
