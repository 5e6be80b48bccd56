using System.Text.Json.Nodes;
using k8s.Models;

namespace RedisInfra.Operations;

/// <summary>
/// The pods' volume with the passwords of the applications' users. A new deployment has it from the start, so that its first user restarts no pod. Earlier
/// releases added it with the first user, and a deployment that lacks it stays so until then.
/// </summary>
internal static class UsersVolume
{
    public const string Name = "applications";

    /// <summary>Returns whether the pods get the volume even without users.</summary>
    /// <param name="access">Null if the cluster is not known. The deployment may then exist, as it may if the cluster does not answer.</param>
    /// <param name="rendered">Whether the earlier manifests have the volume. Null if there are none.</param>
    public static async Task<bool> IsKeptAsync(KubernetesAccess? access, bool? rendered = null)
    {
        try
        {
            return access is null ? rendered ?? false : await FindAsync(access) ?? rendered ?? true;
        }
        catch (CommandException)
        {
            return rendered ?? false; // the guards report it
        }
    }

    public static bool IsIn(JsonObject statefulSet) =>
        (statefulSet["spec"]?["template"]?["spec"]?["volumes"] as JsonArray ?? []).Any(volume => volume?["name"]?.ToString() == Name);

    /// <summary>Returns whether the deployment's pods have the volume. Null if there are none.</summary>
    /// <exception cref="CommandException">The cluster cannot be read.</exception>
    private static async Task<bool?> FindAsync(KubernetesAccess access)
    {
        // A StatefulSet is missing while it is being recreated, and its pods keep running.
        List<V1PodSpec> pods = [.. (await access.Objects.ListStatefulSetsAsync(CancellationToken.None)).Select(set => set.Spec.Template.Spec)];
        if (pods.Count == 0)
            pods.AddRange((await access.Pods.ListAsync()).Select(pod => pod.Spec));
        return pods.Count == 0 ? null : pods.Exists(pod => pod.Volumes?.Any(volume => volume.Name == Name) == true);
    }
}
