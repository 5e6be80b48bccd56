using System.Collections.Immutable;
using k8s.Models;

namespace RedisInfra.Operations;

/// <summary>Finds the pods that the update strategy <c>OnDelete</c> has left on an earlier revision.</summary>
internal static class OutdatedPods
{
    /// <summary>Returns the pods' names. Returns null with another strategy, or if the cluster does not tell.</summary>
    public static async Task<ImmutableArray<string>?> FindAsync(KubernetesAccess access)
    {
        try
        {
            var sets = await access.Objects.ListStatefulSetsAsync(CancellationToken.None);
            return sets.Any(set => set.Spec.UpdateStrategy?.Type == "OnDelete") ? Among(await access.Pods.ListAsync(), sets) : null;
        }
        catch (CommandException)
        {
            return null; // the checks still compare each server with the plan
        }
    }

    public static ImmutableArray<string> Among(IEnumerable<V1Pod> pods, IEnumerable<V1StatefulSet> sets) =>
    [
        .. from set in sets
           where set.Status?.UpdateRevision is not null
           from pod in pods
           where pod.Name().StartsWith($"{set.Name()}-", StringComparison.Ordinal)
           where pod.GetLabel("controller-revision-hash") != set.Status.UpdateRevision
           select pod.Name(),
    ];
}
