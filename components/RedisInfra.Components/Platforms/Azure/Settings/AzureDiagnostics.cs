using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Where the service's logs and metrics are sent.</summary>
public sealed record AzureDiagnostics
{
    /// <summary>Resource id of a Log Analytics workspace.</summary>
    [Reference]
    public SettingsText? Workspace { get; init; }

    /// <summary>Resource id of a storage account, for archives.</summary>
    [Reference]
    public SettingsText? StorageAccount { get; init; }

    /// <summary>Whether a workspace or a storage account is set.</summary>
    public bool IsSet => Workspace is not null || StorageAccount is not null;
}
