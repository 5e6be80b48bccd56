using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Subnet injection, which places a cache in a dedicated subnet instead of using a private endpoint.</summary>
public sealed record CacheInjection
{
    /// <summary>Resource id of a subnet that contains only caches.</summary>
    [Reference(Placeholder = ReferenceAttribute.UnknownSubnet, IsGuarded = true)]
    public SettingsText? Subnet { get; init; }

    /// <summary>The cache's IP address in the subnet. Default: chosen by Azure.</summary>
    public string? StaticIp { get; init; }
}
