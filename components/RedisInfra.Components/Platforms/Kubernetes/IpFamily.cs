using System.Text.Json.Serialization;

namespace RedisInfra.Components;

/// <summary>Addresses of one kind.</summary>
public enum IpFamily
{
    [JsonStringEnumMemberName("IPv4")]
    IPv4,

    [JsonStringEnumMemberName("IPv6")]
    IPv6,
}
