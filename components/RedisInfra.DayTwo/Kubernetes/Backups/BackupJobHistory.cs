using k8s.Models;
using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Finds how a backup CronJob's last runs ended. It needs no right to read Jobs.</summary>
internal sealed class BackupJobHistory(V1CronJob cronJob, IEnumerable<V1Pod> pods)
{
    public V1Pod? LastSuccessfulPod => NewestPod("Succeeded");

    /// <param name="log">The log of <see cref="LastSuccessfulPod"/>; null if it cannot be read.</param>
    public BackupSchedule Describe(string? log)
    {
        var status = cronJob.Status;
        // A Job that exceeds its deadline leaves no pod, and a Job that a user started has no schedule time.
        var endedWithoutSuccess = status?.Active is not { Count: > 0 } && !(status?.LastSuccessfulTime >= status?.LastScheduleTime);
        DateTime?[] failures = [endedWithoutSuccess ? status?.LastScheduleTime : null, NewestPod("Failed")?.CreationTimestamp()];
        DateTime?[] successes = [status?.LastSuccessfulTime, LastSuccessfulPod?.CreationTimestamp()];
        var warning = log?.Split('\n').FirstOrDefault(line => line.EndsWith(BackupVerdict.LossCode, StringComparison.Ordinal));
        var maxAge = CronSchedule.Parse(cronJob.Spec.Schedule)?.LongestInterval() + BackupSchedule.AllowedDelay;
        return new(new DateTimeOffset(cronJob.CreationTimestamp() ?? DateTime.UnixEpoch), maxAge)
        {
            IsSuspended = cronJob.Spec.Suspend == true,
            LastSuccess = successes.Max(),
            LastFailure = failures.Max(),
            HasReport = log is not null,
            ReportedLoss = warning?.Split(": ", 2)[^1], // without the deployment's name
        };
    }

    // The pods of `restore --in-cluster` have the same labels.
    private V1Pod? NewestPod(string phase) => pods
        .Where(pod => pod.Status?.Phase == phase && pod.Spec.Containers.Any(container => container.Args is ["backup", ..]))
        .MaxBy(pod => pod.CreationTimestamp());
}
