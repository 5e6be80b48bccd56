using k8s;
using k8s.Models;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>A Job with one pod, which is deleted when disposed. If this process is killed, Kubernetes deletes the Job after it has ended.</summary>
internal sealed class TemporaryJob(KubernetesAccess access, V1Job job, TimeProvider time) : IAsyncDisposable
{
    public const string Failed = "job-failed";
    public const int SecondsKeptAfterEnd = 600;

    private static readonly TimeSpan s_startTimeout = TimeSpan.FromMinutes(10); // the cluster may have to add a Kubernetes node
    private static readonly TimeSpan s_apiOutage = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(1);

    /// <summary>The label selector of the Job's pod. An earlier Job of the same name may still have a pod too.</summary>
    public string Selector => $"controller-uid={job.Uid()}";

    private string Name => job.Name();

    public static ApiRight Right(string verb, string ns) => new(verb, "jobs", ns) { Group = "batch" };

    public static async Task<TemporaryJob> CreateAsync(KubernetesAccess access, string purpose, V1JobSpec spec, TimeProvider time) =>
        new(access, await SubmitAsync(access, new() { GenerateName = $"{access.Name}-{purpose}-" }, spec, SecondsKeptAfterEnd), time);

    /// <summary>Creates a Job that runs its pod once.</summary>
    public static Task<V1Job> SubmitAsync(KubernetesAccess access, V1ObjectMeta metadata, V1JobSpec spec, int secondsKeptAfterEnd)
    {
        spec.BackoffLimit = 0;
        return SubmitWithRetriesAsync(access, metadata, spec, secondsKeptAfterEnd);
    }

    /// <summary>Creates a Job that keeps the spec's backoff limit.</summary>
    /// <remarks>Cannot be cancelled, because the caller must learn the name of a Job that exists.</remarks>
    public static Task<V1Job> SubmitWithRetriesAsync(KubernetesAccess access, V1ObjectMeta metadata, V1JobSpec spec, int secondsKeptAfterEnd)
    {
        spec.TtlSecondsAfterFinished = secondsKeptAfterEnd;
        var planned = new V1Job { Metadata = metadata, Spec = spec };
        return access.Cluster.CallAsync(
            Right("create", access.Namespace), (api, limited) => api.BatchV1.CreateNamespacedJobAsync(planned, access.Namespace, cancellationToken: limited));
    }

    /// <summary>Waits until the container runs or has run, and returns the name of its pod.</summary>
    public async Task<string> WaitForStartAsync(string container, CancellationToken stop)
    {
        bool HasStarted(V1Pod? pod) => StateOf(pod, container) is { Running: not null } or { Terminated: not null };
        bool CannotStart(V1Pod? pod) => pod?.Status?.Phase == "Failed" || StateOf(pod, container)?.Waiting?.Reason is "ImagePullBackOff" or "InvalidImageName";

        var found = await Polling.UntilAsync(() => FindPodAsync(stop), pod => HasStarted(pod) || CannotStart(pod), s_startTimeout, s_pause, time, stop);
        if (HasStarted(found))
            return found.Name();
        var reason = found is not null && PodState.HasProblem(found, out var problem) ? problem : $"`kubectl get events -n {access.Namespace}` shows why";
        throw CommandException.Failed(Failed, $"the Job {Name} did not start: {reason}");
    }

    /// <summary>Waits for the container instead of the Job, which an injected sidecar may keep running.</summary>
    public Task<V1ContainerStateTerminated> WaitForExitAsync(string container, CancellationToken stop) => WaitForExitAsync(container, whileRunning: null, stop);

    /// <param name="whileRunning">Called each time that the container is seen to run.</param>
    public async Task<V1ContainerStateTerminated> WaitForExitAsync(string container, Func<Task>? whileRunning, CancellationToken stop)
    {
        var answeredAt = time.GetTimestamp();
        V1ContainerState? state = null;
        async Task<bool> HasEndedAsync()
        {
            try
            {
                state = StateOf(await FindPodAsync(stop), container);
                if (state?.Running is not null && whileRunning is not null)
                    await whileRunning();
                answeredAt = time.GetTimestamp();
                return state?.Running is null;
            }
            catch (CommandException) when (time.GetElapsedTime(answeredAt) < s_apiOutage)
            {
                return false; // failing would delete the Job, which may be halfway through a restore
            }
        }

        await Polling.UntilAsync(HasEndedAsync, TimeSpan.MaxValue, s_pause, time, stop);
        return state?.Terminated ?? throw CommandException.Failed(Failed, $"the pod of the Job {Name} was deleted before it finished. Run the same command again");
    }

    public async Task<V1Pod?> FindPodAsync(CancellationToken stop)
    {
        var pods = await access.Cluster.ListPodsAsync(access.Namespace, Selector, stop);
        return pods.FirstOrDefault();
    }

    public async ValueTask DisposeAsync()
    {
        var options = new V1DeleteOptions { PropagationPolicy = "Background", Preconditions = new() { Uid = job.Uid() } };
        try
        {
            await access.Cluster.FindAsync(
                Right("delete", access.Namespace), (api, limited) => api.BatchV1.DeleteNamespacedJobAsync(Name, access.Namespace, options, cancellationToken: limited));
        }
        catch (CommandException e) when (e.Code == ClusterErrors.Conflict)
        {
            // Another Job has the name by now.
        }
    }

    public static V1ContainerState? StateOf(V1Pod? pod, string container) =>
        pod?.Status?.ContainerStatuses?.FirstOrDefault(status => status.Name == container)?.State;
}
