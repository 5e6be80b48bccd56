using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>
/// The alerts on backups and volumes, which Redis knows nothing about. They use those metrics of kube-state-metrics and the kubelet that Azure's managed
/// Prometheus collects by default. The CronJob's own metrics are not among them. The archiver is watched through <see cref="ArchiveHeartbeat"/>.
/// </summary>
internal static class StorageAlerts
{
    /// <summary>A week, which Prometheus' default retention covers.</summary>
    private const long LongestOffsetMinutes = 7 * 24 * 60;

    public static ImmutableArray<AlertRule> All { get; } =
    [
        new(
            "RedisBackupFailed", AlertSeverity.Warning, Minutes: 1,
            Expression: (d, _) => $"{LastFailure(d)} unless {LastSuccess(d)} > {LastFailure(d)}",
            Summary: "the last scheduled backup failed",
            Runbook: """
                The last backup Job failed. Read the Job's log, fix the cause, and take a backup (docs/how-to/backups.md#scheduled-backups), which clears
                the alert.
                """)
        {
            Applies = HasSchedule,
        },
        new(
            "RedisBackupLate", AlertSeverity.Critical, Minutes: 15,
            Expression: BackupLaterThan,
            Summary: "no backup is known to have succeeded within the schedule's interval",
            Runbook: """
                No backup Job succeeded within the schedule's longest interval plus {threshold} minutes. Look for a suspended CronJob or a pending pod. This
                alert and `RedisBackupFailed` need kube-state-metrics. If kube-state-metrics is missing, `RedisBackupLate` fires even though backups
                succeed.
                """)
        {
            Applies = HasSchedule,
            Threshold = 60,
        },
        new(
            "RedisArchiveLate", AlertSeverity.Critical, Minutes: 2,
            Expression: (d, threshold) => $"{ArchiveHeartbeat.SecondsSince(d)} > {threshold}",
            Summary: "the archive is behind, so a disaster would now lose at least {{ humanize $value }} seconds of writes",
            Runbook: """
                The archiver of continuous backups (docs/how-to/recovery.md) has stored nothing current for over {threshold} seconds. Its log names the
                cause: on Kubernetes, run `kubectl logs deployment/DEPLOYMENT-backup-archiver`. While the storage is down, the archiver keeps up to 768 MiB
                on its own disk, and uploads that later. After a resharding or another gap, the alert lasts until the archiver has taken a new base. The
                value counts from when the archive was last current, and stops at an hour. The alert also fires if the archiver has failed to check or take
                a base for half an hour.
                """)
        {
            Applies = d => d.Settings is { Backup.Continuous: true, Monitoring.Enabled: true },
            Threshold = 60,
        },
        new(
            "RedisVolumeFilling", AlertSeverity.Warning, Minutes: 5,
            Expression: (d, threshold) => $"100 * {OfVolumes(d, "used")} / {OfVolumes(d, "capacity")} > {threshold}",
            Summary: "the volume {{ $labels.persistentvolumeclaim }} is {{ humanize $value }} % full",
            Runbook: """
                The kubelet reports a data or backup volume over {threshold}% full. Expand it (docs/how-to/kubernetes-changes.md#expand-storage), because a
                full data volume makes Redis refuse writes, and a full backup volume makes backups fail.
                """)
        {
            Applies = d => d.Namespace is not null,
            Threshold = 75,
        },
    ];

    private static bool HasSchedule(WatchedDeployment d) => d is { Namespace: not null, Settings.Backup.Schedule: not null };

    private static string LastSuccess(WatchedDeployment d) => LastStart(d, "kube_job_status_succeeded", "");

    private static string LastFailure(WatchedDeployment d) => LastStart(d, "kube_job_failed", ",condition=\"true\"");

    // In a store that several Kubernetes clusters share, one cluster's success must not hide another's failure.
    private static string LastStart(WatchedDeployment d, string outcome, string extraMatchers)
    {
        var jobs = $"namespace=\"{d.Namespace}\",job_name=~\"{d.Plan.Deployment}-backup-[a-z0-9]+\"";
        return $"max by (cluster) (kube_job_status_start_time{{{jobs}}} and on (cluster, job_name) {outcome}{{{jobs}{extraMatchers}}} > 0)";
    }

    // Also fires if no backup ever succeeded or the Jobs' metrics are missing, once the deployment is old enough to have a backup.
    private static string BackupLaterThan(WatchedDeployment d, int threshold)
    {
        var minutes = (long)CronSchedule.Parse(d.Settings.Backup.Schedule!)!.LongestInterval().TotalMinutes + threshold;
        var wasRunning = $"count({d["up"]} offset {Math.Min(minutes, LongestOffsetMinutes)}m)";
        return $"(time() - {LastSuccess(d)}) / 60 > {minutes} or ({wasRunning} unless on () {LastSuccess(d)})";
    }

    private static string OfVolumes(WatchedDeployment d, string measure)
    {
        string?[] claims = [d.ExistingClaim ?? $"data-{d.Plan.Deployment}-(node|shard-[0-9]+)-[0-9]+", d.Settings.Backup.To?.Pvc];
        var matchers = $"namespace=\"{d.Namespace}\",persistentvolumeclaim=~\"{string.Join('|', claims.OfType<string>())}\"";
        return $"max by (cluster, persistentvolumeclaim) (kubelet_volume_stats_{measure}_bytes{{{matchers}}})";
    }
}
