using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The rules that a production stack must meet.</summary>
public static class EnvironmentRules
{
    /// <summary>Infers the environment from the stack's name, for a stack file that does not set it.</summary>
    public static StackEnvironment Of(string stack) =>
        stack.StartsWith("prod", StringComparison.OrdinalIgnoreCase) ? StackEnvironment.Production
        : stack.StartsWith("stag", StringComparison.OrdinalIgnoreCase) ? StackEnvironment.Staging
        : StackEnvironment.Development;

    /// <summary>Returns the drills that the environment forbids because they may lose writes.</summary>
    public static IEnumerable<DrillKind> Refused(StackEnvironment environment, IEnumerable<DrillKind> drills) =>
        drills.Where(drill => environment == StackEnvironment.Production && drill is not (DrillKind.Graceful or DrillKind.Restore));

    internal static IEnumerable<SettingError> Validate(
        StackEnvironment environment, IEnumerable<DeploymentConfig> deployments, VerificationConfig verification) =>
        (environment == StackEnvironment.Production ? deployments.SelectMany(Deployment) : [])
            .Concat(Drills(Refused(environment, verification.Drills)));

    private static IEnumerable<SettingError> Deployment(DeploymentConfig deployment)
    {
        var settings = deployment.Settings;
        if (!settings.Auth.Enabled)
        {
            yield return Error(deployment, "auth.enabled", "false", "production requires authentication. Remove this setting or set it to true");
        }

        if (deployment.Platform is NodePlatform && !settings.Tls.Enabled && string.IsNullOrWhiteSpace(settings.Tls.Because))
        {
            yield return Error(deployment, "tls.enabled", "false",
                "production requires TLS. Set it to true, or give the reason for running without TLS in `tls.because`");
        }

        // What another region holds needs no disk, and can't have one.
        if (settings.Persistence.Mode == PersistenceMode.None
            && deployment.Platform is not (ManagedRedisPlatform { Geo: not null } or CachePlatform { Geo: not null }))
        {
            yield return Error(deployment, "persistence.mode", "none", "production requires persistence. Set it to aof, rdb or both");
        }

        if (deployment.Topology.Shape(settings.ToRedisSettings()).ReplicasPerPrimary < 1)
        {
            yield return Error(deployment, "topology", deployment.Topology.Kind,
                "production requires a replica of each primary. Use `kind: sentinel`, `kind: replication`, or a cluster with `replicasPerShard: 1`");
        }

        // A managed service brings its own.
        if (deployment.Platform is NodePlatform && !settings.Monitoring.Enabled)
        {
            yield return Error(deployment, "monitoring.enabled", "false", "production requires monitoring. Set it to true");
        }

        if (settings.Monitoring.Ui.Enabled)
        {
            yield return Error(deployment, "monitoring.ui.enabled", "true", "production forbids the web UI, which can edit keys. Remove this setting or set it to false");
        }

        if (deployment.Platform is KubernetesPlatform { Protect: false })
        {
            yield return Error(deployment, "platform.protect", "false",
                "production requires protection, so that an update cannot replace a StatefulSet. Set it to true");
        }

        if (deployment.Platform is KubernetesPlatform { DrillPods: true })
        {
            yield return Error(deployment, "platform.drillPods", "true",
                "production does not allow drills to delete pods. Remove this setting or set it to false");
        }
    }

    private static IEnumerable<SettingError> Drills(IEnumerable<DrillKind> refused) =>
        from drill in refused
        select new SettingError("redisinfra:verification.drills", WireName.Of(drill),
            "this drill may lose writes, so production does not allow it. List only graceful and restore")
        { Code = "production-rule" };

    private static SettingError Error(DeploymentConfig deployment, string setting, string found, string message) =>
        new($"redisinfra:deployments.{deployment.Name}.{setting}", found, message) { Code = "production-rule" };
}
