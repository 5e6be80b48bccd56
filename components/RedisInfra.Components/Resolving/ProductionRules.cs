using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>What a production deployment must have, whether it comes from a stack file or from C#. Error paths are relative to the deployment.</summary>
internal static class ProductionRules
{
    private const int MinPasswordLength = 16;

    public static IEnumerable<SettingError> Validate(ResolvedDeployment deployment)
    {
        var (_, topology, platform, settings) = deployment;
        return
        [
            .. from breach in BreachesOf(topology, platform, settings)
               where breach.Reason is null
               select Error(breach.Path, breach.Found, $"{breach.Message}, or give the reason in `waivers.{breach.Rule}`"),
            .. platform.ValidateProduction(settings, deployment.Confirm),
            .. PlainPasswordsOf(deployment).SelectMany(given => ValidatePassword(given.Path, given.Text, settings)),
            .. DrillRules.ValidateForProduction("verification.drills", settings.Verification.Drills),
        ];
    }

    /// <summary>Stands apart from the other rules, because a password can be an output. The error never contains it.</summary>
    public static IEnumerable<SettingError> ValidatePassword(string path, string password, RedisSettings settings)
    {
        if (!IsShortWithoutReason(password, settings))
            return [];
        var message = $"production requires at least {MinPasswordLength} characters. "
            + "Choose a longer password, or give the reason in `waivers.shortPassword`";
        return [new(path, Found: null, message) { Code = DrillRules.ProductionCode }];
    }

    /// <summary>Returns the same rule as a warning, for the other environments.</summary>
    public static IEnumerable<SettingAdvice> AdviseOnPassword(string path, string password, RedisSettings settings)
    {
        if (!IsShortWithoutReason(password, settings))
            return [];
        var message = $"has fewer than {MinPasswordLength} characters, so it may be guessed. "
            + "Production accepts it only with a reason in `waivers.shortPassword` [short-password]";
        return [new(path, message, IsWarning: true)];
    }

    public static IEnumerable<SettingAdvice> Advise(ResolvedDeployment deployment)
    {
        var settings = deployment.Settings;
        if (!deployment.Production.IsProduction)
            return PlainPasswordsOf(deployment).SelectMany(given => AdviseOnPassword(given.Path, given.Text, settings));

        var message = $"is not set, so this production deployment is sized for the default of {settings.Memory.Limit} per node. "
            + "Set the size that your data needs [size-not-stated]";
        return settings.Memory is { IsLimitStated: false, MaxMemory: null } && !deployment.Platform.StatesSize ? [new("memory.limit", message, IsWarning: true)] : [];
    }

    /// <summary>Returns the stated reasons for the rules that the deployment breaks, by rule. Null if there are none.</summary>
    public static ImmutableSortedDictionary<string, string>? WaiversOf(
        RedisTopology topology, RedisPlatform platform, RedisSettings settings)
    {
        var waivers = BreachesOf(topology, platform, settings)
            .Where(breach => breach.Reason is not null)
            .ToImmutableSortedDictionary(breach => breach.Rule, breach => breach.Reason!, StringComparer.Ordinal);
        // The passwords are not known here.
        if (Stated(settings.Waivers?.ShortPassword) is { } passwordReason)
            waivers = waivers.Add("shortPassword", passwordReason);
        return waivers.IsEmpty ? null : waivers;
    }

    public static SettingError Error(string path, string? found, string message) => new(path, found, message) { Code = DrillRules.ProductionCode };

    private static IEnumerable<Breach> BreachesOf(RedisTopology topology, RedisPlatform platform, RedisSettings settings)
    {
        var waivers = settings.Waivers ?? new();
        if (!settings.Auth.Enabled)
        {
            yield return new("auth", Stated(waivers.Auth), "auth.enabled", "false",
                "production requires authentication. Set it to true");
        }

        var tlsReason = Stated(waivers.Tls) ?? Stated(settings.Tls.Because);
        if (platform is NodePlatform && !settings.Tls.Enabled)
        {
            yield return new("tls", tlsReason, "tls.enabled", "false", "production requires TLS. Set it to true");
        }
        else if (settings.Tls.KeepsBothPorts)
        {
            yield return new("tls", tlsReason, "tls.mode", WireName.Of(settings.Tls.Mode), "production forbids plain text. Move on to `require`");
        }
        else if (platform.PlainTextSetting is { } setting)
        {
            yield return new("tls", tlsReason, setting, "true", "production requires TLS. Remove this setting");
        }

        if (settings is { Persistence.Mode: PersistenceMode.None, Memory.IsCache: false } && !platform.ForbidsPersistence)
        {
            yield return new("persistence", Stated(waivers.Persistence), "persistence.mode", "none",
                "production requires persistence, except for a cache. Set it to aof or rdb, set a `memory.policy` that evicts keys");
        }

        // A managed service refuses the `backup` settings. The archiver takes snapshots of its own.
        if (platform is NodePlatform && settings is { Persistence.Mode: not PersistenceMode.None, Backup: { Schedule: null, Continuous: false } })
        {
            yield return new("backup", Stated(waivers.Backup) ?? Stated(settings.Backup.Because), "backup.schedule", Found: null,
                "production with persistence requires backups, because replicas repeat a deletion. Schedule them (docs/how-to/backups.md#scheduled-backups)");
        }

        if (topology.Shape(settings).ReplicasPerPrimary < 1)
        {
            yield return new("replicas", Stated(waivers.Replicas), "topology", topology.Kind,
                "production requires a replica of each primary. Use `kind: sentinel`, `kind: replication` "
                + "or a cluster with `replicasPerShard: 1`");
        }

        // A managed service has its own metrics.
        if (platform is NodePlatform && !settings.Monitoring.Enabled)
        {
            yield return new("monitoring", Stated(waivers.Monitoring), "monitoring.enabled", "false",
                "production requires monitoring. Set it to true");
        }

        if (settings.Monitoring.Ui.Enabled)
        {
            yield return new("ui", Stated(waivers.Ui), "monitoring.ui.enabled", "true",
                "production forbids the web UI, which can edit keys. Set it to false");
        }
    }

    private static IEnumerable<(string Path, string Text)> PlainPasswordsOf(ResolvedDeployment deployment) =>
        from user in deployment.Passwords
        where user.Value.PlainText is not null
        select (GivenPassword.PathOf(user.Key), user.Value.PlainText!);

    private static bool IsShortWithoutReason(string password, RedisSettings settings) =>
        password.Length < MinPasswordLength && Stated(settings.Waivers?.ShortPassword) is null;

    private static string? Stated(string? reason) => string.IsNullOrWhiteSpace(reason) ? null : reason.ReplaceLineEndings(" ").Trim();

    private sealed record Breach(string Rule, string? Reason, string Path, string? Found, string Message);
}
