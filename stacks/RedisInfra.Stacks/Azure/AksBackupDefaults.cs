using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Turns <c>aks.backups</c> into the ordinary settings of each deployment, so that the program and the CLI agree on them.</summary>
internal sealed class AksBackupDefaults(ClusterConfig cluster)
{
    public const string Path = "redisinfra:cluster.aks.backups";

    public const string OutputName = "backups";

    private const string Daily = "0 3 * * *";

    private readonly AksBackups _settings = cluster.Aks?.Backups ?? new();

    public static string AccountOf(string deployment) => $"{deployment}-backup";

    /// <summary>Turns on the managed Prometheus, which watches the backups, unless the stack file decides otherwise.</summary>
    public static ClusterConfig WithPrometheus(ClusterConfig bound, SettingNode written) =>
        bound.Aks is { Existing: false, Backups.Enabled: true } aks && !written["aks"]["prometheus"]["enabled"].IsSet
            ? bound with { Aks = aks with { Prometheus = aks.Prometheus with { Enabled = true } } }
            : bound;

    /// <summary>Leaves out what needs Azure, so that <c>drift</c> and <c>outputs</c> can compute the deployments' own objects.</summary>
    public static StackConfig WithoutResources(StackConfig config) => config.Cluster.Aks is not { Backups.Enabled: true } aks ? config : config with
    {
        Cluster = config.Cluster with { Aks = aks with { Backups = new() } },
        Deployments = [.. config.Deployments.Select(deployment => deployment with { AksBackups = AksBackupUse.None })],
    };

    /// <summary>Returns a deployment's settings with the defaults for backups.</summary>
    public (RedisPlatform Platform, RedisSettings Settings, AksBackupUse Use) ApplyTo(string name, RedisPlatform platform, RedisSettings settings)
    {
        var backup = settings.Backup;
        var isWaived = !string.IsNullOrWhiteSpace(settings.Waivers?.Backup + backup.Because) && backup.Schedule is null;
        var hasOwnPlan = backup.To is not null || isWaived;
        if (!_settings.Enabled || hasOwnPlan || platform is not KubernetesPlatform kubernetes)
            return (platform, settings, AksBackupUse.None);

        // The first update must succeed without the image, because it creates the registry.
        var url = new BackupAddresses(_settings).Url;
        var canRun = url is not null && kubernetes.VerificationImage is not null;
        backup = backup with
        {
            To = url is null ? null : new() { AzureBlob = url },
            Schedule = canRun ? backup.Schedule ?? Daily : null,
            Continuous = canRun && backup.Continuous,
            ArchiveDays = canRun ? backup.ArchiveDays : null,
            MetricsPort = canRun ? backup.MetricsPort : null,
        };

        var use = kubernetes.BackupServiceAccount is null ? AksBackupUse.NewAccount : AksBackupUse.ExistingAccount;
        var account = canRun ? kubernetes.BackupServiceAccount ?? AccountOf(name) : null;
        return (kubernetes with { BackupServiceAccount = account }, settings with { Backup = backup }, use);
    }

    public IEnumerable<SettingError> Validate(IReadOnlyCollection<DeploymentConfig> deployments)
    {
        if (_settings.Identity is null && deployments.FirstOrDefault(d => d.AksBackups == AksBackupUse.ExistingAccount) is { } withAccount)
        {
            var message = $"is required, because {withAccount.Name} has its own `platform.backupServiceAccount`. "
                + "Set it to the identity that is federated with that account, or remove the account";
            yield return new($"{Path}.identity", Found: null, message) { Code = "missing" };
        }

        foreach (var extra in deployments.Where(d => d.AksBackups == AksBackupUse.NewAccount).Skip(BackupIdentity.MostAccounts))
        {
            var message = $"is required, because Azure federates one identity with at most {BackupIdentity.MostAccounts} ServiceAccounts. "
                + "Set it, or move this deployment to another stack";
            yield return new($"{extra.StackFilePath}.backup.to", Found: null, message) { Code = "missing" };
        }
    }

    public IEnumerable<SettingError> ValidateRendering()
    {
        const string Message = "cannot be rendered, because the ServiceAccounts need the id that Azure gives the new identity. "
            + "Deploy with `pulumi up`, or set `backup.to` instead";
        if (_settings.Enabled)
            yield return new($"{Path}.enabled", "true", Message) { Code = "backups-need-pulumi" };
    }

    /// <summary>Returns what the user must do after the update that creates the registry. Null once all backups are scheduled.</summary>
    public static string? NextStep(StackConfig config, string stack) => config.Deployments.Any(AwaitsImage) ? HowToSchedule(stack) : null;

    /// <summary>Refuses to update production without its backups, once an earlier update has created the registry for their image.</summary>
    /// <param name="deployedName">The name of the storage account and the registry in the last update's outputs.</param>
    public static IEnumerable<SettingError> ValidateUpdate(StackConfig config, string? deployedName, string stack)
    {
        var hasRegistry = deployedName is not null && deployedName == (config.Cluster.Aks?.Backups.Name ?? deployedName);
        var message = $"production with persistence requires backups, and {HowToSchedule(stack)}, or give the reason in `waivers.backup`";
        return from deployment in config.Deployments
               where config.Production.IsProduction && hasRegistry && AwaitsImage(deployment) && deployment.Settings.Persistence.Mode != PersistenceMode.None
               select new SettingError($"{deployment.StackFilePath}.backup.schedule", Found: null, message) { Code = "backups-need-image" };
    }

    public IEnumerable<SettingAdvice> Advice(IEnumerable<DeploymentConfig> deployments)
    {
        const string Message = "the stack deploys no alert for a failed backup. Set `prometheus` in `redisinfra:cluster.aks` [alerts-not-deployed]";
        return from deployment in deployments
               where deployment.AksBackups != AksBackupUse.None && !cluster.Aks!.Prometheus.Enabled && !HasOperatorAlerts(deployment)
               select new SettingAdvice($"{deployment.StackFilePath}.backup", Message, IsWarning: true);
    }

    private static bool AwaitsImage(DeploymentConfig deployment) => deployment.AksBackups != AksBackupUse.None && deployment.Settings.Backup.Schedule is null;

    private static string HowToSchedule(string stack) => $"no backup is scheduled yet. Run `redisinfra image --stack {stack}` and update again";

    private static bool HasOperatorAlerts(DeploymentConfig deployment) =>
        deployment is { Settings.Monitoring.Enabled: true, Platform: KubernetesPlatform { Scrape: ScrapeBy.PodMonitor or ScrapeBy.ServiceMonitor } };
}
