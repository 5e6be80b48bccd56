using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>What a change of nodes that run means for their data and their clients.</summary>
internal static class ChangeRules
{
    /// <summary>For each deployment that runs on nodes and stays on its platform.</summary>
    public static IEnumerable<SettingAdvice> Advice(IEnumerable<DeploymentConfig> deployments, IEnumerable<RunningDeployment> running) =>
        from deployment in deployments
        from now in running
        where string.Equals(now.Name, deployment.Name, StringComparison.Ordinal) && now.Service is null
            && string.Equals(now.Platform, deployment.Platform.Kind, StringComparison.Ordinal)
        from advice in GivenUp(deployment, now).Concat(AsOne(deployment, now))
        select advice with { Path = $"redisinfra:deployments.{deployment.Name}.{advice.Path}" };

    private static IEnumerable<SettingAdvice> GivenUp(DeploymentConfig deployment, RunningDeployment now)
    {
        if (deployment.Settings.Persistence.Mode == PersistenceMode.None && now.DataNodes.Any(IsKept))
            yield return new("persistence.mode", "the data on disk is discarded. After this change, the data is lost if all nodes that hold it stop", IsWarning: true);
        if (deployment.Settings.Memory.EvictsAnyKey && deployment.Topology is ClusterTopology cluster && cluster.Shards < now.Shape.Primaries)
            yield return new("topology.shards", "the remaining shards evict the keys that do not fit, as memory.policy allows [keys-may-be-evicted]", IsWarning: true);
    }

    /// <summary>Processes that are known differently from now on can't reach those that are still to change.</summary>
    private static IEnumerable<SettingAdvice> AsOne(DeploymentConfig deployment, RunningDeployment now)
    {
        if (deployment.Platform is LocalPlatform && deployment.PartedBy(now) is { } path)
        {
            yield return new(
                path,
                path switch
                {
                    "tls.enabled" => "the nodes restart without a switchover. Clients must wait until all nodes have restarted, then reconnect with the new TLS setting",
                    "networking.port" => "the nodes restart at new addresses without a switchover. Clients must wait until all nodes have restarted",
                    _ => "the nodes restart without a switchover. Clients must wait until all nodes have restarted",
                },
                IsWarning: false);
        }
    }

    private static bool IsKept(RunningNode node) =>
        node.Configuration.GetValueOrDefault("appendonly") is "yes" || node.Configuration.GetValueOrDefault("save") is { Length: > 0 };
}
