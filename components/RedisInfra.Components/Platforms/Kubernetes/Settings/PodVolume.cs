using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// An additional volume, mounted read-only in the server and the sidecars of each data node's pod. Set exactly one of a ConfigMap, a Secret and a
/// claim.
/// </summary>
public sealed record PodVolume
{
    /// <summary>The volume's name in the pod.</summary>
    /// <example>logs</example>
    public required string Name { get; init; }

    /// <summary>The mount path in the containers.</summary>
    /// <example>/etc/logs</example>
    public required string Path { get; init; }

    /// <summary>The name of a ConfigMap in the namespace.</summary>
    /// <example>fluent-bit</example>
    [Reference]
    public SettingsText? ConfigMap { get; init; }

    /// <summary>The name of a Secret in the namespace.</summary>
    /// <example>registry-token</example>
    [Reference]
    public SettingsText? Secret { get; init; }

    /// <summary>The name of a PersistentVolumeClaim in the namespace. Several pods must be able to read it at once.</summary>
    /// <example>shared-files</example>
    [Reference]
    public SettingsText? Claim { get; init; }
}
