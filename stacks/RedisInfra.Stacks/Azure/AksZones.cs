using RedisInfra.Components;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Stacks;

/// <summary>Warns of an AKS version whose pods will not know their zones. The preflight cannot ask a cluster that does not exist yet.</summary>
internal static class AksZones
{
    public static IEnumerable<SettingAdvice> Advice(ClusterConfig cluster, IEnumerable<DeploymentConfig> deployments)
    {
        if (cluster.Aks is not { Existing: false, Version: { } version } || !deployments.Any(NeedsZones))
            yield break;
        if (ZoneLabels.WarningForVersion(version) is { } warning)
            yield return new("redisinfra:cluster.aks.version", warning, IsWarning: true);
    }

    private static bool NeedsZones(DeploymentConfig deployment) =>
        deployment.Platform is KubernetesPlatform && ZoneLabels.AreNeededBy(deployment.Plan.Shape);
}
