using RedisInfra.Backups;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>Adds the <see cref="BackupVerdict"/> to the status of each deployment that has a backup location.</summary>
internal sealed class BackupStatusReader(StackSession session, DeployedStack stack)
{
    /// <summary>Keeps <c>status --watch</c> from listing a bucket every two seconds.</summary>
    private static readonly TimeSpan s_reuse = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, BackupFinding> _found = new(StringComparer.Ordinal);
    private DateTimeOffset _readAt;

    /// <summary>How far back the flushes in an archive are read. Null for none.</summary>
    public TimeSpan? FlushAge { get; init; }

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

        return [.. statuses.Select(status => !IsLost(status) && _found.TryGetValue(status.Name, out var found) ? found.AddTo(status) : status)];
    }

    // Without its record, the deployment would take its own backups for a stranger's.
    private static bool IsLost(DeploymentStatus status) => status.CodedProblems.Any(problem => problem.Code == LostDeployment.Code);

    // `status` must work without the passphrase, and with a stack file that is being edited.
    private StackConfig? ReadConfig()
    {
        try
        {
            var path = session.Project.StackFile(session.Stack);
            var values = File.Exists(path) ? session.ReadWithoutSecrets(YamlFile.Read(path)).Values : null;
            return values?.Values.Any(value => value.Contains("\"backup", StringComparison.Ordinal)) == true
                ? session.Services.Definition.ReadDeployed(values, session.Project.Directory, session.Stack)
                : null;
        }
        catch (Exception e) when (e is CommandException or SettingsException)
        {
            session.Warn($"backups are not shown, because the stack file can't be read: {e.Message}");
            return null;
        }
    }

    private async Task<BackupFinding> ReadAsync(StackConfig? config, RunningDeployment target, CancellationToken stop)
    {
        if (config?.Deployments.FirstOrDefault(d => d.Name == target.Name) is not { Settings.Backup: { To: not null } settings } planned)
            return new(At: null, Note: null, []);

        var opening = new StackBackups(session).OpenIfReadableAsync(config, target);

        BackupOwnership? ownership = null;
        async Task<IReadOnlyList<BackupManifest>?> ListAsync(CancellationToken limited)
        {
            if (await opening is not { } stored)
                return null;
            var catalog = new BackupCatalog(stored.Store, session.Warn) { Owner = stored.Owner };
            ownership = await catalog.ReadOwnershipAsync(BackupManifest.PathOf(session.Stack, target.Name), limited);
            return ownership.Usable;
        }

        // A systemd timer is judged by the same list.
        Task<IReadOnlyList<BackupManifest>?>? listing = null;
        Task<IReadOnlyList<BackupManifest>?> ReadStoreAsync(CancellationToken limited) => listing ??= ListAsync(limited);

        var days = settings.ArchiveDays ?? BackupSettings.DefaultArchiveDays;
        async Task<ArchiveLag?> ReadArchiveAsync(CancellationToken limited)
        {
            if (await opening is not { } stored)
                return null;
            var segments = new SegmentStore(stored.Store, session.Stack, target.Name) { Owner = stored.Owner };
            var lag = await ArchiveLag.ReadAsync(segments, days, session.Time, limited);
            return FlushAge is { } age ? await lag.WithFlushesAsync(segments, _readAt - age, limited) : lag;
        }

        async Task<BackupSchedule?> ReadScheduleAsync(CancellationToken limited) => planned.Platform.UsesSystemd
            ? BackupUnits.ScheduleOf(settings.Schedule!, await ReadStoreAsync(limited) ?? [])
            : await NodeMaintenance.Of(target, session.Time).ReadBackupScheduleAsync(limited);

        // The storage is read even with a schedule, because the CronJob does not know the backups that were taken with the CLI.
        var found = await BackupFinding.ReadAsync(ReadStoreAsync, settings.Schedule is null ? null : ReadScheduleAsync, session.Time, stop);
        found = (ownership is null ? found : found.With(ownership)) with { Settings = settings };
        return settings.Continuous ? await found.WithArchiveAsync(ReadArchiveAsync, session.Time, stop) : found;
    }
}
