using System.Text.Json.Serialization;

namespace RedisInfra.Components;

/// <summary>From where a Service is reached.</summary>
public enum ServiceAccess
{
    /// <summary>From within the cluster.</summary>
    [JsonStringEnumMemberName("clusterIp")]
    ClusterIp,

    /// <summary>By a load balancer of the cloud's.</summary>
    [JsonStringEnumMemberName("loadBalancer")]
    LoadBalancer,

    /// <summary>By a port of each host.</summary>
    [JsonStringEnumMemberName("nodePort")]
    NodePort,
}
