using k8s;
using k8s.Models;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Reads a deployment's backup CronJob, and runs other commands of the verifier with its volumes and its identity.</summary>
internal sealed class BackupCronJob(KubernetesAccess access, TimeProvider time)
{
    /// <summary>An image that would choose a backup or treat existing keys differently from this CLI refuses this option.</summary>
    public const string ProtocolOption = "--protocol";
    public const string Protocol = "1";

    private const string Container = "backup";

    public async Task<(DateTimeOffset? LastSuccess, bool IsSuspended)> ReadStateAsync(CancellationToken stop)
    {
        var cronJob = await ReadAsync(stop);
        return (cronJob.Status?.LastSuccessfulTime, cronJob.Spec.Suspend == true);
    }

    /// <summary>Runs a command of the verifier, and returns its output.</summary>
    /// <exception cref="CommandException">The command failed.</exception>
    public async Task<string> RunAsync(string command, IEnumerable<string> options, CancellationToken stop)
    {
        var spec = (await ReadAsync(stop)).Spec.JobTemplate.Spec;
        var container = spec.Template.Spec.Containers.First(each => each.Name == Container);
        // Kubernetes expands $(NAME) in arguments, and reads $$ as $.
        var literal = options.Select(option => option.Replace("$", "$$", StringComparison.Ordinal));
        container.Args = [command, .. container.Args.Skip(1), ProtocolOption, Protocol, .. literal];
        await using var job = await TemporaryJob.CreateAsync(access, command, spec, time);
        try
        {
            var pod = await job.WaitForStartAsync(Container, stop);
            var exit = await job.WaitForExitAsync(Container, stop);
            var log = await ReadLogAsync(pod, stop);
            if (exit.ExitCode == 0)
                return log;
            throw CommandException.Failed(TemporaryJob.Failed, log.Contains(ProtocolOption, StringComparison.Ordinal)
                ? $"{container.Image} is from another release. Nothing was changed. Run `redisinfra image`, and deploy"
                : $"{log}{Environment.NewLine}the pod {pod} ended with {exit.Reason}");
        }
        catch (OperationCanceledException e) when (stop.IsCancellationRequested)
        {
            throw new InterruptedException($"{access.Name}: the Job was deleted. `redisinfra status` shows whether a restore is unfinished. To finish, run the same command again", e);
        }
    }

    private async Task<string> ReadLogAsync(string pod, CancellationToken stop)
    {
        using var log = new StreamReader(await access.Cluster.CallAsync(
            new("get", "pods/log", access.Namespace),
            (api, limited) => api.CoreV1.ReadNamespacedPodLogAsync(pod, access.Namespace, Container, cancellationToken: limited),
            stop));
        return (await log.ReadToEndAsync(stop)).TrimEnd();
    }

    private async Task<V1CronJob> ReadAsync(CancellationToken stop) =>
        await access.Cluster.FindAsync(
            new("get", "cronjobs", access.Namespace) { Group = "batch" },
            (api, limited) => api.BatchV1.ReadNamespacedCronJobAsync($"{access.Name}-backup", access.Namespace, cancellationToken: limited),
            stop)
        ?? throw CommandException.Usage("no-scheduled-backup", $"{access.Name}: has no backup CronJob. Set `backup.schedule`, and deploy");
}
