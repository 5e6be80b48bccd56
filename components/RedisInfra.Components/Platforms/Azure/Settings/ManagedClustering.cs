using System.Text.Json.Serialization;

namespace RedisInfra.Components;

/// <summary>How Managed Redis exposes its shards to clients. The values use Azure's names.</summary>
public enum ManagedClustering
{
    /// <summary>Clients use the Redis Cluster protocol.</summary>
    [JsonStringEnumMemberName("OSSCluster")]
    OssCluster,

    /// <summary>A single endpoint in front of the shards. Cross-slot commands are refused.</summary>
    [JsonStringEnumMemberName("EnterpriseCluster")]
    EnterpriseCluster,

    /// <summary>One shard.</summary>
    [JsonStringEnumMemberName("NoCluster")]
    NoCluster,
}
