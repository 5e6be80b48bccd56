using System.Globalization;
using RedisInfra.Components;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary>Containers are replaced one after the other: none can publish a port that another has until its own turn comes.</summary>
internal static class PublishedPortRules
{
    public static IEnumerable<SettingError> Validate(StackConfig config, IReadOnlyCollection<RunningDeployment> running) =>
        from deployment in config.Deployments
        where deployment.Platform is DockerPlatform { HostPorts: true }
        let now = running.FirstOrDefault(r => r.Name == deployment.Name && r.Platform == deployment.Platform.Kind)
        where now?.DataNodes.DistinctBy(n => n.Port).Count() > 1 // with the same each, none is published
        from error in Meeting(deployment, [.. deployment.Plan().DataNodes.Reverse()], now, "networking.port")
            .Concat(Meeting(deployment, [.. deployment.Plan().Sentinels], now, "networking.sentinelPort"))
        select error;

    /// <param name="nodes">In the order in which they are replaced.</param>
    private static IEnumerable<SettingError> Meeting(DeploymentConfig deployment, IReadOnlyList<NodePlan> nodes, RunningDeployment now, string setting)
    {
        var held = now.Nodes.ToDictionary(n => n.Name, n => n.Port, StringComparer.Ordinal);
        var met = from place in Enumerable.Range(0, nodes.Count)
                  from later in nodes.Skip(place + 1)
                  where held.TryGetValue(later.Name, out var port) && port == nodes[place].Address.Port && held.GetValueOrDefault(nodes[place].Name) != port
                  select (Node: nodes[place], Later: later);
        foreach (var (node, later) in met.Take(1))
        {
            var (first, last) = (nodes.Min(n => n.Address.Port), nodes.Max(n => n.Address.Port));
            yield return new($"redisinfra:deployments.{deployment.Name}.{setting}", first.ToString(CultureInfo.InvariantCulture),
                $"{node.Name} would need port {node.Address.Port} while {later.Name} still uses it, because containers are replaced one at a time. Move the ports by {last - first + 1} or more")
            { Code = "port-of-other-node" };
        }
    }
}
