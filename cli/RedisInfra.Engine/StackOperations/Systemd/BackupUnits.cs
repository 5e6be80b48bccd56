using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Writes the units that run a deployment's scheduled and continuous backups.</summary>
/// <param name="nodes">The services of the deployment's nodes. Backups start after them, and stop before them.</param>
internal sealed class BackupUnits(UnitContext context, string deployment, IEnumerable<SystemdUnit> nodes)
{
    private string After => string.Join(' ', ["network-online.target", "docker.service", .. nodes.Select(unit => unit.Name)]);

    /// <summary>Describes a timer by its stored backups, because the timer may not be installed. Without a backup, nothing says when one was due.</summary>
    /// <param name="backups">Newest first.</param>
    public static BackupSchedule ScheduleOf(string schedule, IReadOnlyList<BackupManifest> backups) => backups is [var newest, ..]
        ? new(newest.At, CronSchedule.Parse(schedule)!.LongestInterval() + BackupSchedule.AllowedDelay)
        {
            Remedy = "Check that the systemd timer from `redisinfra render` is installed, and read its service's journal",
        }
        : new(CreatedAt: default, MaxAge: null);

    public SystemdUnit Timer(string schedule) => new(context.NameOf($"{deployment}-backup", "timer"), $"""
        [Unit]
        Description=Backup schedule of {deployment} of {context.Title}
        PartOf={context.Target}

        [Timer]
        {string.Join('\n', CronSchedule.Parse(schedule)!.ToCalendarEvents().Select(calendar => $"OnCalendar={calendar}"))}
        Persistent=true
        """);

    // The project's backups queue on flock, so that they run one at a time. A backup fails while an update holds the lock, and is then repeated.
    public SystemdUnit Backup() => new(context.NameOf($"{deployment}-backup", "service"), $"""
        [Unit]
        Description=Backup of {deployment} of {context.Title}
        Wants=network-online.target
        After={After}

        [Service]
        Type=oneshot
        {context.CliLines}
        ExecStart={UnitText.Command(["flock", "--close", context.Project, .. context.Cli("backup", deployment)])}
        Restart=on-failure
        RestartSec=10min
        SyslogIdentifier={deployment}-backup
        """);

    public SystemdUnit Archive() => new(context.NameOf($"{deployment}-archive", "service"), $"""
        [Unit]
        Description=Continuous backup of {deployment} of {context.Title}
        PartOf={context.Target}
        Wants=network-online.target
        After={After}
        StartLimitIntervalSec=0

        [Service]
        {context.CliLines}
        ExecStart={UnitText.Command(context.Cli("archive", deployment))}
        Restart=always
        RestartSec=10
        SyslogIdentifier={deployment}-archive
        """);
}
