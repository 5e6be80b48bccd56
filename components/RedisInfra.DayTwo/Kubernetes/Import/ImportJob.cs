using k8s;
using k8s.Models;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Shows what the Job of an import or a comparison reports, and deletes the Job once its result has been shown.</summary>
internal sealed class ImportJob(KubernetesAccess access, V1Job job, TimeProvider time)
{
    private bool _hasRequestedCutOver;
    private bool _hasWarned;

    public string Name => job.Name();

    // Disposing it deletes the Job, which must outlive this object if the user detaches.
    private TemporaryJob Job => new(access, job, time);

    private string Detached => $"{access.Name}: the import goes on in the Job {Name}. To attach to it, run the same command again. "
        + $"To end it, run {DeleteCommand(Name, access.Namespace)}";

    public static string DeleteCommand(string name, string ns) => $"`kubectl delete job {name} -n {ns}`";

    /// <summary>Waits until the pod runs or has run, and returns its name.</summary>
    public Task<string> WaitForImportToStartAsync(CancellationToken stop) => LeaveRunningOnFailureAsync(() => WaitForStartAsync(stop), stop);

    /// <summary>Follows an import to its end. If this process is interrupted or loses the cluster, the import goes on.</summary>
    /// <param name="isCutOverRequested">Null for an import without a cut-over.</param>
    /// <exception cref="CommandException">The import failed, or the cluster does not answer.</exception>
    public async Task<int> FollowImportAsync(PodReport report, Func<bool>? isCutOverRequested, CancellationToken stop)
    {
        var exit = await LeaveRunningOnFailureAsync(() => FollowAsync(report, isCutOverRequested, stop), stop);
        await Job.DisposeAsync();
        return RequireSuccess(exit, report);
    }

    /// <summary>Follows a comparison to its end. It is deleted in any case, because a result that is read later would be out of date.</summary>
    /// <exception cref="CommandException">The comparison failed, or the cluster does not answer.</exception>
    public async Task<int> FollowComparisonAsync(PodReport report, CancellationToken stop)
    {
        await using (Job)
            return RequireSuccess(await FollowAsync(report, isCutOverRequested: null, stop), report);
    }

    private async Task<T> LeaveRunningOnFailureAsync<T>(Func<Task<T>> work, CancellationToken stop)
    {
        try
        {
            return await work();
        }
        catch (OperationCanceledException e) when (stop.IsCancellationRequested)
        {
            throw new InterruptedException(Detached, e);
        }
        catch (CommandException e) when (e.Code == TemporaryJob.Failed)
        {
            await Job.DisposeAsync();
            throw;
        }
        catch (CommandException e)
        {
            throw CommandException.Failed($"{e.Message}{Environment.NewLine}{Detached}");
        }
    }

    private async Task<string> WaitForStartAsync(CancellationToken stop)
    {
        var hasEnded = job.Status is { Succeeded: > 0 } or { Failed: > 0 };
        if (hasEnded && await Job.FindPodAsync(stop) is null)
        {
            var outcome = job.Status.Succeeded > 0 ? "succeeded" : "failed, or its pod was evicted";
            throw CommandException.Failed(
                TemporaryJob.Failed, $"the import in the Job {Name} {outcome}. Its pod and its log are gone. `redisinfra status` shows whether it is unfinished");
        }

        return await Job.WaitForStartAsync(ImportPod.Container, stop);
    }

    private async Task<V1ContainerStateTerminated> FollowAsync(PodReport report, Func<bool>? isCutOverRequested, CancellationToken stop)
    {
        var pod = await WaitForStartAsync(stop);
        var log = new JobLogTail(new(access.Cluster, access.Namespace, ImportPod.Container), pod);
        async Task RelayAsync() => report.Show(await log.ReadNewLinesAsync(stop));
        async Task AttendAsync()
        {
            await RelayAsync();
            if (!_hasRequestedCutOver && isCutOverRequested?.Invoke() == true)
                await RequestCutOverAsync(pod, report, stop);
        }

        var exit = await Job.WaitForExitAsync(ImportPod.Container, AttendAsync, stop);
        try
        {
            await RelayAsync();
        }
        catch (CommandException e) when (e.Code == ClusterErrors.PodMissing && exit.ExitCode != 0)
        {
            throw CommandException.Failed(TemporaryJob.Failed, $"the pod of the Job {Name} was deleted or evicted before it finished");
        }
        catch (CommandException e) when (!ClusterErrors.BlocksAccess(e))
        {
            report.Warn($"the end of the log of the pod {pod} cannot be read: {e.Message}");
        }

        return exit;
    }

    private async Task RequestCutOverAsync(string pod, PodReport report, CancellationToken stop)
    {
        string? failure;
        try
        {
            var result = await access.Pods.ExecAsync(pod, ImportPod.Container, ["sh", "-c", $": >{ImportPod.CutOverFile}"], stop);
            failure = result.ExitCode == 0 ? null : result.Error.Trim();
        }
        catch (CommandException e)
        {
            failure = e.Message;
        }

        _hasRequestedCutOver = failure is null;
        if (_hasRequestedCutOver)
            report.Print("the cut-over is requested. It now goes ahead even if you end this command");
        else if (!_hasWarned)
            report.Warn($"the cut-over is not requested yet, and this command keeps trying: {failure}");
        _hasWarned = true;
    }

    private int RequireSuccess(V1ContainerStateTerminated exit, PodReport report)
    {
        if (exit.ExitCode == 0)
            return ExitCodes.Done;
        if (report.IsFromOtherRelease)
            throw BackupCronJob.OtherRelease(job.Spec.Template.Spec.Containers[0].Image);
        if (report.Errors.Count > 0)
            throw CommandException.Failed(string.Join(Environment.NewLine, report.Errors));
        var remedy = exit.Reason == "OOMKilled" ? ". Raise `platform.resources.jobs.memory` above the pod's limit, and deploy" : "";
        throw CommandException.Failed(TemporaryJob.Failed, $"the pod of the Job {Name} ended with {exit.Reason}{remedy}");
    }
}
