using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Where the service's logs and metrics are sent.</summary>
public sealed record AzureDiagnostics
{
    /// <summary>Resource id of a Log Analytics workspace.</summary>
    [Reference]
    public string? Workspace { get; init; }

    /// <summary><see cref="Workspace"/> from another resource's output. It replaces that value.</summary>
    [JsonIgnore]
    public Input<string>? WorkspaceFrom { get; init; }

    /// <summary>Resource id of a storage account, for archives.</summary>
    [Reference]
    public string? StorageAccount { get; init; }

    /// <summary><see cref="StorageAccount"/> from another resource's output. It replaces that value.</summary>
    [JsonIgnore]
    public Input<string>? StorageAccountFrom { get; init; }

    /// <summary>Whether a workspace or a storage account is set.</summary>
    public bool IsSet => Workspace is not null || StorageAccount is not null;
}
