using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>Validates the ports derived from a port setting, including cluster bus ports.</summary>
public static class PortRules
{
    private const int Most = 65535;

    /// <summary>Rejects a plan that needs a port above 65535.</summary>
    public static IEnumerable<SettingError> Validate(RedisPlan plan) =>
        from nodes in plan.Nodes.GroupBy(n => n.PortSetting, StringComparer.Ordinal)
        let first = nodes.First().Address.Port
        let last = nodes.SelectMany(n => n.Ports.Select(port => (n.Name, Port: port))).MaxBy(p => p.Port)
        where last.Port > Most
        select TopologyRules.Error(nodes.Key, first, string.Create(
            CultureInfo.InvariantCulture,
            $"must be between {SettingsRules.LeastPort} and {Most - (last.Port - first)}: {last.Name} would listen on {last.Port}, "
            + $"but the highest port is {Most}")) with
        { Code = "port-overflow" };
}
