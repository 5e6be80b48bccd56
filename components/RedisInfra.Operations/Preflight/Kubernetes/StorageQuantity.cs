using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Reads a size in a Kubernetes object.</summary>
internal static class StorageQuantity
{
    /// <summary>Returns null if there is no size. The API server writes a fraction such as 1.1Gi in thousandths of a byte.</summary>
    public static MemorySize? Parse(JsonNode? quantity) =>
        quantity is null ? null : new MemorySize((long)Math.Ceiling(new ResourceQuantity(quantity.ToString()).ToDecimal()));
}
