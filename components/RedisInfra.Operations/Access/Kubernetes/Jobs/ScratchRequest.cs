using System.Globalization;
using k8s.Models;

namespace RedisInfra.Operations;

/// <summary>Requests the disk space of a Job's temporary files, because a kubelet first evicts the pods that exceed their request.</summary>
internal static class ScratchRequest
{
    /// <summary>Any pod of ours may use this much. It is not requested, because some development clusters offer no such resource.</summary>
    public const long UnrequestedBytes = 256 * Mebibyte;

    private const long Mebibyte = 1024 * 1024;
    private const string Resource = "ephemeral-storage";

    /// <summary>Raises a container's request, and its limit if it has one.</summary>
    public static void AddTo(V1Container container, long bytes)
    {
        if (bytes <= UnrequestedBytes)
            return;
        // The margin covers the logs, and a result that is larger than its input.
        var wanted = new ResourceQuantity(string.Create(CultureInfo.InvariantCulture, $"{bytes * 5 / 4 / Mebibyte}Mi"));
        container.Resources ??= new();
        var requests = container.Resources.Requests ??= new Dictionary<string, ResourceQuantity>(StringComparer.Ordinal);
        requests.TryAdd(Resource, wanted);
        foreach (var amounts in new[] { requests, container.Resources.Limits })
        {
            if (amounts is not null && amounts.TryGetValue(Resource, out var amount) && amount.ToInt64() < wanted.ToInt64())
                amounts[Resource] = wanted;
        }
    }
}
