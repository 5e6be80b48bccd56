using RedisInfra.Backups;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Takes and lists a stack's backups, in the location that the caller names or else in each deployment's <c>backup.to</c>.</summary>
internal sealed class StackBackups(StackSession session)
{
    private const string To = "--to";
    private const string From = "--from";

    /// <summary>Backs up the named deployment, or all that have a location, each under its own lock.</summary>
    /// <param name="taken">Called after each backup, with its location and the time that it took.</param>
    /// <exception cref="CommandException">A backup failed. The other deployments were still backed up.</exception>
    public async Task TakeAsync(DeployedStack stack, string? deployment, string? to, Action<BackupManifest, IBackupStore, TimeSpan> taken, CancellationToken stop)
    {
        var config = session.ReadSettingsOf(stack);
        var chosen = stack.Choose(deployment);
        // If no deployment supports backups, report that instead of a missing location.
        if (chosen.All(target => !PlatformSupport.IsSupported(DayTwoOperation.Backup, target, out _)))
            PlatformSupport.Require(DayTwoOperation.Backup, chosen);
        var withLocation = chosen.Where(target => to is not null || Planned(config, target)?.Settings.Backup.To is not null).ToList();
        if (withLocation.Count == 0)
            throw Missing(chosen[0], To);

        var failures = new List<string>();
        foreach (var target in withLocation)
        {
            try
            {
                await using var held = await stack.LockDeploymentAsync(target, stop);
                var signedIn = await session.ChooseForAsync(DayTwoOperation.Backup, stack, target.Name, stop);
                var store = to is null ? await OpenAsync(config, target, To) : Open(to);
                // If the stack file no longer has the deployment, there is no retention limit, so all its backups are kept.
                var keep = Planned(config, target)?.Settings.Backup.Keep;

                var view = session.CreateView(json: false);
                var began = session.Time.GetTimestamp();
                // Only a stack in the embedded engine's state counts as exclusive. The lock covers one machine, and another machine may back up any other stack.
                // An archiver takes backups without the lock.
                var isAlone = stack.Source == StackSource.Embedded && SettingsOf(config, target) is not { Continuous: true };
                var run = new BackupRun(session.Stack, store, session.Time, isAlone)
                {
                    Owner = await FindOwnerAsync(target, held.Stop),
                    Progress = view.Progress,
                    Warn = session.Warn,
                };
                var backup = await view.WhileAsync($"backing up {target.Name}", () => run.TakeAsync(signedIn, keep, held.Stop));
                taken(backup, store, session.Time.GetElapsedTime(began));
            }
            catch (Exception e) when (e is BackupException or CommandException)
            {
                failures.Add(e.Message);
            }
        }

        if (failures.Count > 0)
            throw CommandException.Failed(string.Join(Environment.NewLine, failures.Distinct(StringComparer.Ordinal)));
    }

    public Task<BackupOwner> FindOwnerAsync(RunningDeployment target, CancellationToken stop) =>
        BackupOwners.FindAsync(target, session.Project.Name, known: null, session.Warn, stop);

    /// <summary>Opens the named location, or else the deployment's own.</summary>
    public async Task<IBackupStore> OpenToReadAsync(DeployedStack stack, RunningDeployment target, string? from) =>
        from is null ? await OpenAsync(session.ReadSettingsOf(stack), target, From) : Open(from);

    /// <summary>Lists the backups and archives of the named deployment or of all. The deployments need not run.</summary>
    public async Task<BackupListing> ListAsync(string? deployment, string? from, ClusterSelector cluster, CancellationToken stop)
    {
        var stores = from is null ? await OpenAllAsync(deployment, cluster) : [Open(from)];
        return BackupListing.Merge(await Task.WhenAll(
            stores.Select(store => BackupListing.ReadAsync(store, session.Stack, deployment, withArchives: true, session.Warn, stop))));
    }

    /// <summary>Lists what the deployments' CronJobs can read.</summary>
    public async Task<BackupListing> ListInClusterAsync(DeployedStack stack, string? deployment, CancellationToken stop)
    {
        var config = session.ReadSettingsOf(stack);
        var chosen = stack.Choose(deployment);
        var scheduled = chosen.Where(target => SettingsOf(config, target)?.Schedule is not null).ToList();
        async Task<BackupListing> ListOneAsync(RunningDeployment target)
        {
            // An image from before continuous backups does not know the second option.
            string[] options = SettingsOf(config, target) is { Continuous: true } ? ["--json", "--archives"] : ["--json"];
            var log = await NodeMaintenance.Of(target, session.Time).GetBackupSchedule().RunAsync("backups", options, progress: _ => { }, stop);
            return BackupListing.Parse(log, session.Warn);
        }

        return BackupListing.Merge(await Task.WhenAll((scheduled.Count > 0 ? scheduled : chosen).Select(ListOneAsync)));
    }

    /// <summary>Opens a deployment's <c>backup.to</c>. Returns null if it has none, or if only a pod can read it.</summary>
    public async Task<StoredBackups?> OpenIfReadableAsync(StackConfig? config, RunningDeployment target) =>
        SettingsOf(config, target) is { To.Pvc: null } settings
            ? new(await OpenAsync(config, target, From), session.Stack, settings.Continuous, await FindOwnerAsync(target, CancellationToken.None))
            : null;

    /// <summary>Returns null if the stack file does not have the deployment.</summary>
    public static BackupSettings? SettingsOf(StackConfig? config, RunningDeployment target) => Planned(config, target)?.Settings.Backup;

    private static DeploymentConfig? Planned(StackConfig? config, RunningDeployment target) => config?.Deployments.FirstOrDefault(d => d.Name == target.Name);

    private static CommandException Missing(RunningDeployment target, string option) => target.Service is null
        ? Missing(target.Name, option)
        : CommandException.Usage("no-backup-target", $"{target.Name}: a managed service has no `backup` settings. Pass {option} backups, or another location");

    private static CommandException Missing(string deployment, string option) => CommandException.Usage(
        "no-backup-target",
        $"{deployment}: no backup location is set. Set `backup: {{ to: {{ directory: backups }} }}` for it or under redisinfra:defaults, or pass {option} backups");

    private IBackupStore Open(string location) => BackupStores.Open(BackupStores.Parse(location).In(session.Services.WorkingDirectory));

    private Task<IBackupStore> OpenAsync(StackConfig? config, RunningDeployment target, string option) =>
        Planned(config, target) is { Settings.Backup.To: not null } planned
            ? OpenAsync(planned, () => PlatformAccess.Of(target), option)
            : throw Missing(target, option);

    /// <summary>Opens a deployment's <c>backup.to</c>. On a platform with a secret store, its <c>credentials</c> name a secret there instead of a file.</summary>
    /// <param name="option">The option that names another location, for messages.</param>
    private async Task<IBackupStore> OpenAsync(DeploymentConfig deployment, Func<PlatformAccess?> access, string option)
    {
        var to = deployment.Settings.Backup.To ?? throw Missing(deployment.Name, option);
        return deployment.Platform.ReadsExistingSecrets
            ? await ClusterBackupStore.OpenAsync(deployment.Name, to, session.Project.Directory, access, option, session.Warn)
            : BackupStores.Open(to.In(session.Project.Directory));
    }

    private async Task<IBackupStore[]> OpenAllAsync(string? deployment, ClusterSelector cluster)
    {
        var (_, config) = session.ReadSettings();
        var owners = ChooseLocationOwners(config, deployment);
        var stores = await Task.WhenAll(owners.Select(owner => OpenAsync(owner, () => cluster.AccessTo(owner, config.Cluster), From)));
        if (stores.Length == 0)
            throw Missing(config.Deployments[0].Name, From);
        return [.. stores.DistinctBy(store => store.Address, StringComparer.Ordinal)];
    }

    /// <summary>Returns the deployments whose backup locations are opened, and warns of those that are skipped.</summary>
    private List<DeploymentConfig> ChooseLocationOwners(StackConfig config, string? deployment)
    {
        // Do not filter these by name, because a deployment that was removed from the stack file may have backups in another deployment's location.
        var outsideClaims = config.Deployments.Where(d => d.Settings.Backup.To is { Pvc: null }).ToList();
        var inClaims = config.Deployments.Where(d => d.Settings.Backup.To is { Pvc: not null } && (deployment is null || d.Name == deployment)).ToList();

        // This machine cannot read a PersistentVolumeClaim, and opening one fails with an explanation. Open one only if the user named its deployment,
        // or if there is no other location to list.
        var asksForClaim = inClaims.Exists(d => d.Name == deployment);
        var owners = outsideClaims.Count > 0 && !asksForClaim ? outsideClaims : inClaims.Take(1).ToList();
        foreach (var skipped in inClaims.Except(owners))
            session.Warn($"{skipped.Name}: its backups are not listed, because only a pod can read its PersistentVolumeClaim [{ClusterBackupStore.InClaim}]");
        return owners;
    }
}
