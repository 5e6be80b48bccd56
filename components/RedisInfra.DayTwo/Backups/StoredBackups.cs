using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>A deployment's backup location, as the stack file sets it.</summary>
/// <param name="IsContinuous">Whether the location must also have a current archive.</param>
internal sealed record StoredBackups(IBackupStore Store, string Stack, bool IsContinuous, BackupOwner Owner)
{
    /// <summary>Runs the restore drill with the newest stored backup.</summary>
    /// <param name="stored">Null if this machine has no place to look.</param>
    public static async Task<DrillResult> DrillAsync(
        StoredBackups? stored, RunningDeployment deployment, TimeProvider time, CancellationToken stop)
    {
        if (stored is null)
            return RestoreDrill.Result(VerificationStatus.NotApplicable, "`backup.to` is not set [no-backup-target]");
        var maintenance = NodeMaintenance.Of(deployment, time);
        var restore = new RestoreDrill(time)
        {
            TemporaryServer = maintenance.TemporaryServer,
            Stored = (stored.Store, stored.Stack),
            Owner = stored.Owner,
            IsContinuous = stored.IsContinuous,
            Schedule = await maintenance.ReadBackupScheduleAsync(stop),
        };
        return await restore.RunAsync(deployment, stop);
    }
}
