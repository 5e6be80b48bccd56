using RedisInfra.Backups;

namespace RedisInfra.Engine;

/// <summary>Selects a backup, and says how <see cref="StackClient.RestoreAsync"/> loads it.</summary>
public sealed record RestoreOptions
{
    /// <summary>A backup's name, or its path <c>STACK/DEPLOYMENT/BACKUP</c>. Defaults to the deployment's newest backup that has keys, but is required after a large loss of keys.</summary>
    public string? Backup { get; init; }

    /// <summary>A moment in the deployment's continuous backups to restore instead of a backup: <c>latest</c>, or a time as for <c>restore --at</c>.</summary>
    public string? At { get; init; }

    /// <summary>With <see cref="At"/>, the archive of another deployment, as <c>STACK/DEPLOYMENT</c> or <c>STACK/DEPLOYMENT/OWNER</c>.</summary>
    public string? Archive { get; init; }

    /// <summary>Where the backup is stored. Defaults to the deployment's <c>backup.to</c>.</summary>
    public string? From { get; init; }

    /// <summary>Whether the deployment's keys and function libraries are deleted first. Otherwise a deployment that has keys is refused.</summary>
    public bool Overwrite { get; init; }

    /// <summary>Whether values that the deployment's server cannot read are converted, as between Redis 8 and Valkey 9.</summary>
    public bool Convert { get; init; }

    /// <summary>Restores only the keys that match this pattern. Existing keys are kept, and <see cref="Overwrite"/> replaces only those that are restored.</summary>
    public string? Match { get; init; }

    /// <summary>What the restore may leave out, as with <c>--leave-out</c>. By default, a restore that would be incomplete fails.</summary>
    public DataParts LeavesOut { get; init; }
}
