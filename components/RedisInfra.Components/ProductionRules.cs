using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>What a production deployment must have, whether it comes from a stack file or from C#. Error paths are relative to the deployment.</summary>
internal static class ProductionRules
{
    /// <param name="consent">The deployment's confirmation, if it has one.</param>
    public static IEnumerable<SettingError> Validate(RedisTopology topology, RedisPlatform platform, RedisSettings settings, string? consent)
    {
        if (!settings.Auth.Enabled)
        {
            yield return Error("auth.enabled", "false", "production requires authentication. Remove this setting or set it to true");
        }

        if (platform is NodePlatform && !settings.Tls.Enabled && string.IsNullOrWhiteSpace(settings.Tls.Because))
        {
            yield return Error("tls.enabled", "false",
                "production requires TLS. Set it to true, or give the reason for running without TLS in `tls.because`");
        }

        if (settings.Persistence.Mode == PersistenceMode.None && !platform.ForbidsPersistence)
        {
            yield return Error("persistence.mode", "none", "production requires persistence. Set it to aof, rdb or both");
        }

        if (topology.Shape(settings).ReplicasPerPrimary < 1)
        {
            yield return Error("topology", topology.Kind,
                "production requires a replica of each primary. Use `kind: sentinel`, `kind: replication`, or a cluster with `replicasPerShard: 1`");
        }

        // A managed service has its own metrics.
        if (platform is NodePlatform && !settings.Monitoring.Enabled)
        {
            yield return Error("monitoring.enabled", "false", "production requires monitoring. Set it to true");
        }

        if (settings.Monitoring.Ui.Enabled)
        {
            yield return Error(
                "monitoring.ui.enabled",
                "true",
                "production forbids the web UI, which can edit keys. Remove this setting or set it to false");
        }

        foreach (var error in platform.ValidateProduction(consent))
        {
            yield return error;
        }
    }

    // A managed service refuses the `backup` settings.
    public static IEnumerable<SettingAdvice> Advise(RedisPlatform platform, RedisSettings settings)
    {
        if (platform is NodePlatform && settings is { Persistence.Mode: not PersistenceMode.None, Backup.Schedule: null } && string.IsNullOrWhiteSpace(settings.Backup.Because))
        {
            yield return new SettingAdvice("backup.schedule",
                "is not set, so deleted production data cannot be recovered. Schedule backups (docs/how-to/backups.md#scheduled-backups), "
                + "or give the reason in `backup.because` [no-scheduled-backup]",
                IsWarning: true);
        }
    }

    public static SettingError Error(string path, string found, string message) => new(path, found, message) { Code = DrillRules.ProductionCode };
}
