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
    public string Name { get; init; } = "";

    /// <summary><see cref="Name"/> from another resource's output. It replaces that value.</summary>
    [JsonIgnore]
    public Input<string>? NameFrom { get; init; }

    /// <summary>The vault's resource group.</summary>
    /// <example>shop</example>
    [Reference]
    public string ResourceGroup { get; init; } = "";

    /// <summary><see cref="ResourceGroup"/> from another resource's output. It replaces that value.</summary>
    [JsonIgnore]
    public Input<string>? ResourceGroupFrom { get; init; }

    /// <summary>The secret's name. Default: the service's name, followed by <c>-access-key</c>.</summary>
    /// <example>redis-password</example>
    public string? Secret { get; init; }
}
