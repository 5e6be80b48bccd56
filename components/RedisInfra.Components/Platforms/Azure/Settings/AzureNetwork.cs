using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Network access to the service.</summary>
public sealed record AzureNetwork
{
    /// <summary>Whether the service accepts connections from the internet. Off by default.</summary>
    public bool PublicAccess { get; init; }

    /// <summary>Resource id of the subnet for a private endpoint. Required unless you use public access or subnet injection, or take over a service that has an endpoint.</summary>
    /// <example>/subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/network/providers/Microsoft.Network/virtualNetworks/hub/subnets/redis</example>
    [Reference(Placeholder = ReferenceAttribute.UnknownSubnet, IsGuarded = true)]
    public SettingsText? Subnet { get; init; }

    /// <summary>The region of the subnet's virtual network, where the private endpoint goes. Default: read from Azure.</summary>
    /// <remarks>
    /// <para>Set it if the network is in another region than the service, and you use <c>render</c> or may not read the network.</para>
    /// </remarks>
    /// <example>swedencentral</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Location { get; init; }

    /// <summary>Resource id of an existing private DNS zone. Default: a new zone, linked to the subnet's virtual network.</summary>
    /// <remarks>
    /// <para>Deployments in the same virtual network or resource group must share one zone.</para>
    /// </remarks>
    [Reference]
    public SettingsText? DnsZone { get; init; }
}
