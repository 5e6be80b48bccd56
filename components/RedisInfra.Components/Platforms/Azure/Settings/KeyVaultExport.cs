using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>An existing Key Vault, in the stack's subscription, that receives the active access key.</summary>
public sealed record KeyVaultExport
{
    /// <summary>The vault's name.</summary>
    /// <example>shop-vault</example>
    [Reference]
    public SettingsText Name { get; init; } = "";

    /// <summary>The vault's resource group.</summary>
    /// <example>shop</example>
    [Reference]
    public SettingsText ResourceGroup { get; init; } = "";

    /// <summary>The secret's name. Default: the service's name, followed by <c>-access-key</c>.</summary>
    /// <example>redis-password</example>
    public string? Secret { get; init; }
}
