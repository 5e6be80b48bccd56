using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Stacks;

/// <summary>Adds the time of the last good backup to the status of each deployment that has a backup location.</summary>
internal sealed class BackupAges(StackSession session, DeployedStack stack)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(20);

    /// <summary>Keeps <c>status --watch</c> from listing a bucket every two seconds.</summary>
    private static readonly TimeSpan s_reuse = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, (DateTimeOffset? At, string? Note)> _found = new(StringComparer.Ordinal);
    private DateTimeOffset _readAt;

    public async Task<DeploymentStatus[]> AddToAsync(DeploymentStatus[] statuses, CancellationToken stop)
    {
        if (session.Time.GetUtcNow() - _readAt > s_reuse)
        {
            _readAt = session.Time.GetUtcNow();
            var config = ReadConfig();
            var targets = stack.Deployments.Where(target => !stack.Unreachable.ContainsKey(target.Name)).ToList();
            foreach (var (target, found) in targets.Zip(await Task.WhenAll(targets.Select(target => ReadAsync(config, target, stop)))))
                _found[target.Name] = found;
        }

        return [.. statuses.Select(status => _found.TryGetValue(status.Name, out var found) ? status with { LastBackup = found.At, BackupNote = found.Note } : status)];
    }

    // `status` must work without the passphrase, and with a stack file that is being edited.
    private StackConfig? ReadConfig()
    {
        try
        {
            var path = session.Project.StackFile(session.Stack);
            var values = File.Exists(path) ? session.ReadWithoutSecrets(YamlFile.Read(path)).Values : null;
            return values?.Values.Any(value => value.Contains("\"backup\"", StringComparison.Ordinal)) == true
                ? session.Services.Definition.Read(values, session.Project.Directory, session.Stack)
                : null;
        }
        catch (Exception e) when (e is CommandException or SettingsException)
        {
            session.Warn($"backups are not shown, because the stack file can't be read: {e.Message}");
            return null;
        }
    }

    private async Task<(DateTimeOffset? At, string? Note)> ReadAsync(StackConfig? config, RunningDeployment target, CancellationToken stop)
    {
        if (config?.Deployments.FirstOrDefault(d => d.Name == target.Name)?.Settings.Backup is not { To: not null } settings)
            return (null, null);
        try
        {
            // The CronJob is asked instead of its storage, because only its pods may have the volume or the identity.
            var reading = settings.Schedule is null ? ReadStoreAsync(config, target, stop) : ReadScheduleAsync(target, stop);
            var (at, note) = await reading.WaitAsync(s_timeout, session.Time, stop);
            return (at, note ?? (at is null ? "none yet" : null));
        }
        catch (Exception e) when (e is BackupException or CommandException or TimeoutException or IOException or OperationCanceledException)
        {
            return (null, $"unknown: {e.Message}");
        }
    }

    private async Task<(DateTimeOffset?, string?)> ReadScheduleAsync(RunningDeployment target, CancellationToken stop)
    {
        var (lastSuccess, isSuspended) = await NodeMaintenance.Of(target, session.Time).GetBackupSchedule().ReadStateAsync(stop);
        return (lastSuccess, isSuspended ? "the schedule is suspended" : null);
    }

    private async Task<(DateTimeOffset?, string?)> ReadStoreAsync(StackConfig config, RunningDeployment target, CancellationToken stop)
    {
        var (store, _) = (await new StackBackups(session).OpenIfReadableAsync(config, target))!.Value; // a claim needs a schedule
        var backups = await new BackupCatalog(store, session.Warn).ListAsync(BackupManifest.PathOf(session.Stack, target.Name), stop);
        var good = BackupCatalog.LastGoodOf(backups);
        return (good?.At, good == backups.FirstOrDefault() ? null : "newer backups lack many keys");
    }
}
