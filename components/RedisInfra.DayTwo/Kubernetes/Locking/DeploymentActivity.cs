using k8s;
using k8s.Models;

namespace RedisInfra.DayTwo;

/// <summary>Finds updates in progress. Neither <c>pulumi up</c> nor <c>kubectl apply</c> takes the Lease, so commands look at the objects.</summary>
internal static class DeploymentActivity
{
    /// <exception cref="CommandException">An update is in progress.</exception>
    public static async Task RequireNoUpdateAsync(KubernetesAccess access, CancellationToken stop)
    {
        var sets = await access.Objects.ListStatefulSetsAsync(stop);
        if (sets.FirstOrDefault(IsRollingOut) is { } set)
            throw UpdateInProgress(access, $"StatefulSet {set.Name()} is rolling out", "Wait until it has finished");

        var jobSelector = $"{access.Selector},{KubernetesLabels.Component} in (form,verification)";
        var jobs = await access.Cluster.CallAsync(
            new ApiRight("list", "jobs", access.Namespace) { Group = "batch" },
            (api, token) => api.BatchV1.ListNamespacedJobAsync(access.Namespace, labelSelector: jobSelector, cancellationToken: token),
            stop);
        if (FindJobInProgress(jobs.Items, sets) is { } name)
        {
            throw UpdateInProgress(
                access,
                $"Job {name} is running",
                $"Wait until it has finished. If its change was reverted, run `kubectl delete job {name} -n {access.Namespace}`");
        }
    }

    /// <summary>
    /// Returns the name of a Job that is at work or about to start. A superseded Job counts only while its container runs. One that cannot start stays active
    /// for hours, because neither <c>kubectl apply</c> nor an interrupted <c>pulumi up</c> deletes it.
    /// </summary>
    public static string? FindJobInProgress(IList<V1Job> jobs, IList<V1StatefulSet> sets)
    {
        // A revert to earlier manifests creates no newer Job, but it does restore the nodes' image.
        bool IsSuperseded(V1Job job) => jobs.Any(other => IsFormJob(other) && other.CreationTimestamp() > job.CreationTimestamp())
            || (IsFormJob(job) && sets.Any(set => ImageOf(set.Spec.Template) != ImageOf(job.Spec.Template)));

        return jobs.FirstOrDefault(job => job.Status?.Active > 0 && (job.Status.Ready > 0 || !IsSuperseded(job)))?.Name();
    }

    private static bool IsFormJob(V1Job job) => job.GetLabel(KubernetesLabels.Component) == "form";

    private static string ImageOf(V1PodTemplateSpec pod) => pod.Spec.Containers[0].Image;

    private static CommandException UpdateInProgress(KubernetesAccess access, string update, string remedy) =>
        CommandException.Failed("update-in-progress", $"{access.Name}: {update}. Nothing was changed. {remedy}");

    private static bool IsRollingOut(V1StatefulSet set)
    {
        // With OnDelete, pods stay on the old revision until the user restarts them.
        if (set.Spec.UpdateStrategy?.Type == "OnDelete")
            return false;
        var hasUnobservedChange = (set.Status?.ObservedGeneration ?? 0) < set.Metadata.Generation;
        var hasOutdatedPods = (set.Status?.UpdatedReplicas ?? 0) < set.Status?.Replicas;
        return hasUnobservedChange || hasOutdatedPods;
    }
}
