using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Validates the settings that create a Service for the primary.</summary>
internal static class PrimaryServiceRules
{
    public static IEnumerable<SettingError> Errors(KubernetesPlatform platform, ExpectedShape shape)
    {
        var (enabled, everyNode) = (platform.PrimaryService.Enabled, platform.PrimaryService.EveryNode);
        if (enabled is true && shape.Failover is FailoverMode.None or FailoverMode.Cluster)
        {
            var cause = shape.Failover == FailoverMode.Cluster
                ? "a Redis Cluster has one primary per shard"
                : "the `-primary` Service of `standalone` already selects the only node";
            yield return new("platform.primaryService.enabled", "true", $"applies only to `sentinel` and `replication`, because {cause}; remove this setting")
            { Code = "needs-other-setting" };
        }
        else if (everyNode is true && !platform.HasProxies(shape))
        {
            yield return new("platform.primaryService.everyNode", "true",
                "needs a primary Service; remove this setting, or set `platform.primaryService.enabled: true` with `sentinel` or `replication`")
            { Code = "needs-other-setting" };
        }
    }

    /// <summary>Repeats the rules that depend on the Service, for a running deployment that has none. They passed while it was taken for a new one.</summary>
    public static IEnumerable<SettingError> ErrorsWithoutService(KubernetesPlatform platform, ExpectedShape shape, RedisSettings settings) =>
        [.. Errors(platform, shape), .. ServiceAliases.Errors(platform, shape), .. new ExternalAccessRules(platform, shape, settings).Errors()];
}
