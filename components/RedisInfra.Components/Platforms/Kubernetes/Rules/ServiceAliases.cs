using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Lists and validates the settings that give a deployment's Services the names that its clients already use.</summary>
internal static class ServiceAliases
{
    private const string Alias = "platform.alias";
    private const string SentinelAlias = "platform.sentinelAlias";

    public static IEnumerable<(string Setting, string Name)> Of(KubernetesPlatform platform)
    {
        if (platform.Alias is { } alias)
            yield return (Alias, alias);
        if (platform.SentinelAlias is { } sentinelAlias)
            yield return (SentinelAlias, sentinelAlias);
    }

    public static IEnumerable<SettingError> Errors(KubernetesPlatform platform, ExpectedShape shape)
    {
        var hasSentinels = shape.Failover == FailoverMode.Sentinel;
        if (platform.Alias is { } alias && hasSentinels && !platform.HasProxies(shape))
        {
            yield return new(Alias, alias,
                "needs a Service that follows the primary; set `platform.primaryService.enabled: true`. If the clients ask the sentinels (SENTINEL_ADDRS), "
                + $"set `{SentinelAlias}` instead")
            { Code = "needs-other-setting" };
        }

        if (platform.SentinelAlias is not { } sentinelAlias)
            yield break;
        if (!hasSentinels)
            yield return new(SentinelAlias, sentinelAlias, $"applies only to the `sentinel` topology; set `{Alias}` instead") { Code = "needs-other-setting" };
        else if (sentinelAlias == platform.Alias)
            yield return new(SentinelAlias, sentinelAlias, $"is also the name in `{Alias}`; change or remove one of the two") { Code = "conflicting-settings" };
    }

    /// <summary>Refuses an alias that has the name of one of the deployment's own Services.</summary>
    public static IEnumerable<SettingError> FindClashes(KubernetesPlatform platform, RedisPlan plan)
    {
        var names = new KubernetesNames(plan.Deployment, platform.Namespace, platform.ClusterDomain);
        (string Name, bool Exists)[] services =
        [
            (names.Nodes, true),
            (names.Sentinels, plan.Sentinels.Any()),
            (names.With("sentinel"), plan.Sentinels.Any()),
            (names.With("primary"), plan.Endpoints.ContainsKey(EndpointPurpose.Primary)),
            (names.With("seed"), plan.Endpoints.ContainsKey(EndpointPurpose.Seed)),
            (names.With("replicas"), plan.Shape.Failover is FailoverMode.Manual or FailoverMode.Sentinel),
            (names.Exporter, plan.Exporter is not null),
            (KubernetesLayout.GatewayService(plan.Deployment), plan.External is not null),
            (names.With(GatewayScraping.Purpose), new GatewayScraping(platform, plan).NeedsService),
        ];
        return
            from alias in Of(platform)
            where services.Contains((alias.Name, true))
            select new SettingError(alias.Setting, alias.Name, "is the name of a Service that the deployment already has; remove this setting")
            {
                Code = "conflicting-settings",
            };
    }
}
