using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>A container of yours beside each data node, with the same restrictions: no root, no capabilities, a file system that is only read.</summary>
public sealed record Sidecar
{
    /// <summary>Its name in the pod.</summary>
    /// <example>logs</example>
    public required string Name { get; init; }

    /// <summary>The image, with a tag other than <c>latest</c>, or a digest.</summary>
    /// <example>docker.io/fluent/fluent-bit:4.0.1</example>
    public required string Image { get; init; }

    /// <summary>What it runs. Default: what the image does.</summary>
    /// <example>["fluent-bit", "-c", "/etc/logs/fluent-bit.conf"]</example>
    public ImmutableArray<string> Command { get; init; } = [];

    /// <summary>Its environment. Nothing secret: who may read pods reads it. Mount a Secret instead.</summary>
    /// <example>{ "LEVEL": "info" }</example>
    public ImmutableSortedDictionary<string, string> Environment { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>What it may use at most, and what is reserved. Default 64Mi.</summary>
    public MemorySize Memory { get; init; } = MemorySize.Mebibytes(64);

    /// <summary>The CPU that is reserved. Default 20m.</summary>
    public string Cpu { get; init; } = "20m";

    /// <summary>Whether it sees the node's data, under <c>/data</c>, only to read. Default: no.</summary>
    public bool ReadsData { get; init; }
}
