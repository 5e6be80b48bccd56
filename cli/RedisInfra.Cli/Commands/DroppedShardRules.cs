using System.Globalization;
using RedisInfra.Components;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary>Containers that a change drops aren't replaced: they couldn't give their slots to those that speak otherwise by then.</summary>
internal static class DroppedShardRules
{
    public static IEnumerable<SettingError> Validate(StackConfig config, IReadOnlyCollection<RunningDeployment> running) =>
        from deployment in config.Deployments
        where deployment is { Platform: DockerPlatform, Topology: ClusterTopology }
        let shards = ((ClusterTopology)deployment.Topology).Shards
        from now in running
        where now.Name == deployment.Name && now.Platform == deployment.Platform.Kind && now.Shape.Primaries > shards
        let switched = now.Tls != deployment.Settings.Tls.Enabled ? "tls" : (now.OperatorPassword is not null) != deployment.Settings.Auth.Enabled ? "auth" : null
        where switched is not null
        select new SettingError($"redisinfra:deployments.{deployment.Name}.topology.shards", shards.ToString(CultureInfo.InvariantCulture),
            $"can't be lowered while `{switched}.enabled` changes, because the removed shards couldn't migrate their keys. Keep {now.Shape.Primaries} until that change is applied")
        { Code = "shard-removal-with-transport-change" };
}
