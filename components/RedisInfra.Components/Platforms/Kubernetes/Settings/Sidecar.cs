using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// An additional container in each data node's pod. It has the same restrictions as the server: non-root, no capabilities and a read-only root file
/// system.
/// </summary>
public sealed record Sidecar
{
    /// <summary>The container's name.</summary>
    /// <example>logs</example>
    public required string Name { get; init; }

    /// <summary>The image, with a tag other than <c>latest</c>, or a digest.</summary>
    /// <example>docker.io/fluent/fluent-bit:4.0.1</example>
    [Reference]
    public required SettingsText Image { get; init; }

    /// <summary>The command to run. Default: the image's entry point.</summary>
    /// <example>["fluent-bit", "-c", "/etc/logs/fluent-bit.conf"]</example>
    public SettingsList<string> Command { get; init; } = [];

    /// <summary>Environment variables. Anyone who can read the pod can read them, so mount a Secret for secret values.</summary>
    /// <example>{ "LEVEL": "info" }</example>
    public SettingsMap<string> Environment { get; init; } = [];

    /// <summary>The memory request and limit. Default 64Mi.</summary>
    public MemorySize Memory { get; init; } = MemorySize.Mebibytes(64);

    /// <summary>The CPU request. Default 20m.</summary>
    public string Cpu { get; init; } = "20m";

    /// <summary>The CPU limit. Default: no limit.</summary>
    /// <example>200m</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? CpuLimit { get; init; }

    /// <summary>Whether the node's data volume is mounted read-only at <c>/data</c>. Default: no.</summary>
    public bool ReadsData { get; init; }
}
