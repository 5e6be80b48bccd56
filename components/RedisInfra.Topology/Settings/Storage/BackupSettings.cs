using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>Backups of a deployment.</summary>
public sealed record BackupSettings
{
    internal const int DefaultArchiveDays = 7;

    /// <summary>Where backups are stored. Default: none, so no backups are taken.</summary>
    /// <example>{ "directory": "backups" }</example>
    public BackupTarget? To { get; init; }

    /// <summary>The number of backups to keep. Older backups are deleted. Default: 7.</summary>
    /// <remarks>
    /// <para>
    /// Empty backups are counted separately, so they never replace a backup that has keys. A backup is also kept for 30 days if every newer backup has
    /// fewer than half as many keys, in total or in a shard or database of significant size. A deployment that lost data therefore keeps its good backups.
    /// </para>
    /// </remarks>
    [Between(1, 1000, Because = "the oldest backups beyond this number are deleted")]
    public int Keep { get; init; } = 7;

    /// <summary>The backup schedule, as five cron fields in UTC. Default: none, so backups are taken only on demand.</summary>
    /// <remarks>
    /// <para>Kubernetes runs a CronJob. For <c>local</c> and Docker, <c>render</c> writes a systemd timer, which you must install.</para>
    /// </remarks>
    /// <example>0 3 * * *</example>
    public string? Schedule { get; init; }

    /// <summary>The reason why a production deployment has no <see cref="Schedule"/>. Without either, production with persistence is refused.</summary>
    /// <example>cron runs the backups</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Because { get; init; }

    /// <summary>Whether every write is archived beside the backups, so that <c>restore --at</c> can return to any moment. Default: false.</summary>
    /// <remarks>
    /// <para>
    /// On Kubernetes, a pod with the verifier image does this, and <c>schedule</c> must be set. Elsewhere, keep <c>redisinfra archive</c> running.
    /// Without replicas, the setting lowers the default <c>maxmemory</c> by up to a fifth, to make room for the archiver's buffers.
    /// </para>
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Continuous { get; init; }

    /// <summary>How many days back <c>restore --at</c> must reach, with <see cref="Continuous"/>. Default: 7.</summary>
    /// <remarks>
    /// <para>The archiver keeps the stream of these days, and its own bases for them. <c>keep</c> does not count or delete those bases.</para>
    /// </remarks>
    /// <example>3</example>
    [Between(1, 35, Because = "a restore lists every file of the archive")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int? ArchiveDays { get; init; }

    /// <summary>The port on which the archiver serves the metric <c>redisinfra_archive_unarchived_seconds</c>. Default: none.</summary>
    /// <remarks>
    /// <para>Outside Kubernetes, the archiver listens on 127.0.0.1, so each deployment needs a port of its own.</para>
    /// </remarks>
    /// <example>9122</example>
    [Between(1024, 65535)]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int? MetricsPort { get; init; }
}
