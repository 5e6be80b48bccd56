using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Your own key for encrypting the service's disks.</summary>
public sealed record CustomerManagedKey
{
    /// <summary>The key's URL in Key Vault or a Managed HSM, with its version.</summary>
    [Reference(IsGuarded = true)]
    public SettingsText KeyUrl { get; init; } = "";

    /// <summary>Resource id of the user-assigned identity that may use the key.</summary>
    [Reference(IsGuarded = true)]
    public SettingsText Identity { get; init; } = "";
}
