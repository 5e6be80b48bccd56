using System.Globalization;
using k8s;
using k8s.Models;
using RedisInfra.Backups;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Reads a deployment's backup CronJob, and runs other commands of the verifier with its volumes and its identity.</summary>
internal sealed class BackupCronJob(KubernetesAccess access, TimeProvider time)
{
    /// <summary>An image that would choose a backup, treat existing keys or judge a result differently from this CLI refuses this option.</summary>
    public const string ProtocolOption = "--protocol";
    public const string Protocol = "2";

    private const string Container = "backup";
    private const string UnknownOption = "Unrecognized command or argument";

    /// <summary>Returns the error for an image whose verifier has refused its arguments.</summary>
    public static CommandException OtherRelease(string image) => CommandException.Failed(
        TemporaryJob.Failed, $"{image} is from another release. Nothing was changed. Run `redisinfra image`, and deploy");

    /// <summary>Returns null if the deployment has no CronJob.</summary>
    public async Task<BackupSchedule?> ReadStateAsync(CancellationToken stop)
    {
        if (await FindAsync(stop) is not { } cronJob)
            return null;
        var selector = $"{access.Selector},{KubernetesLabels.Component}={Container}";
        var pods = await access.Cluster.ListPodsAsync(access.Namespace, selector, stop);
        var history = new BackupJobHistory(cronJob, pods);
        return history.Describe(await TryReadLogAsync(history.LastSuccessfulPod, stop));
    }

    /// <summary>Runs a command of the verifier, and returns its output.</summary>
    /// <exception cref="CommandException">The command failed.</exception>
    /// <param name="withServer">Whether the pod gets a <see cref="ReplaySidecar"/>.</param>
    public Task<string> RunAsync(
        string command, IEnumerable<string> options, Action<string> progress, CancellationToken stop, bool withServer = false) =>
        RunAsync(command, options, progress, withServer, scratchBytes: null, stop);

    /// <param name="scratchBytes">The disk space that an earlier pod has asked for, or null.</param>
    private async Task<string> RunAsync(
        string command, IEnumerable<string> options, Action<string> progress, bool withServer, long? scratchBytes, CancellationToken stop)
    {
        var spec = (await ReadAsync(stop)).Spec.JobTemplate.Spec;
        var container = spec.Template.Spec.Containers.First(each => each.Name == Container);
        // Kubernetes expands $(NAME) in arguments, and reads $$ as $.
        var literal = options.Select(option => option.Replace("$", "$$", StringComparison.Ordinal));
        container.Args = [command, .. container.Args.Skip(1), ProtocolOption, Protocol, .. literal];
        if (await ClusterBackupOwner.ReadCreationAsync(access) is { } since)
            container.Env.Add(new() { Name = BackupOwnerInputs.SinceVariable, Value = MomentText.Of(since) });
        if (scratchBytes is { } bytes)
            ScratchRequest.AddTo(container, bytes);
        else
            container.Env.Add(new() { Name = ScratchShortage.Variable, Value = ScratchRequest.UnrequestedBytes.ToString(CultureInfo.InvariantCulture) });
        if (withServer)
            await ReplaySidecar.AddToAsync(spec.Template.Spec, container, access, stop);
        await using var job = await TemporaryJob.CreateAsync(access, command, spec, time);
        try
        {
            progress("waiting for the Job's pod to start");
            var pod = await job.WaitForStartAsync(Container, stop);
            progress($"running in the pod {pod}");
            var jobLog = new JobLog(access.Cluster, access.Namespace, Container);
            await using var watch = new ProgressWatch(ended => jobLog.ReadProgressAsync(job.Selector, ended), progress, time);
            var exit = await job.WaitForExitAsync(Container, stop);
            var log = await jobLog.ReadResultAsync(pod, stop);
            if (exit.ExitCode == 0)
                return log;
            if (scratchBytes is null && ScratchShortage.FindIn(log) is { } needed)
                return await RunAsync(command, options, progress, withServer, needed, stop);
            var refusesArguments = log.Contains(ProtocolOption, StringComparison.Ordinal)
                || log.Contains(UnknownOption, StringComparison.Ordinal);
            throw refusesArguments
                ? OtherRelease(container.Image)
                : CommandException.Failed(TemporaryJob.Failed, $"{log}{Environment.NewLine}the pod {pod} ended with {exit.Reason}");
        }
        catch (OperationCanceledException e) when (stop.IsCancellationRequested)
        {
            throw new InterruptedException($"{access.Name}: the Job was deleted. `redisinfra status` shows whether a restore is unfinished. To finish, run the same command again", e);
        }
    }

    private async Task<string?> TryReadLogAsync(V1Pod? pod, CancellationToken stop)
    {
        try
        {
            return pod is null ? null : await new JobLog(access.Cluster, access.Namespace, Container).ReadResultAsync(pod.Name(), stop);
        }
        catch (Exception e) when (e is CommandException or IOException or HttpRequestException)
        {
            return null; // the pod's Kubernetes node may be gone
        }
    }

    private Task<V1CronJob?> FindAsync(CancellationToken stop) => access.Cluster.FindAsync(
        new("get", "cronjobs", access.Namespace) { Group = "batch" },
        (api, limited) => api.BatchV1.ReadNamespacedCronJobAsync($"{access.Name}-backup", access.Namespace, cancellationToken: limited),
        stop);

    private async Task<V1CronJob> ReadAsync(CancellationToken stop) => await FindAsync(stop)
        ?? throw CommandException.Usage("no-scheduled-backup", $"{access.Name}: has no backup CronJob. Set `backup.schedule`, and deploy");
}
