using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>Validates the ports derived from a port setting, including cluster bus ports.</summary>
internal static class PortRules
{
    private const int HighestPort = 65535;

    /// <summary>Rejects a plan that needs a port above 65535, or one port for both plain text and TLS.</summary>
    public static IEnumerable<SettingError> Validate(RedisPlan plan) => ValidateRange(plan).Concat(ValidateTlsPorts(plan));

    private static IEnumerable<SettingError> ValidateTlsPorts(RedisPlan plan)
    {
        var owners = plan.Nodes.Where(node => node.HasOwnTlsPort).ToList();
        var tlsPorts = owners.ConvertAll(node => node.ClientPorts[^1]);
        var plainPorts = owners.Select(node => node.BothPorts?.Plain).OfType<int>().ToList();
        if (tlsPorts.Intersect(plainPorts).ToList() is [var shared, ..])
        {
            var message = string.Create(
                CultureInfo.InvariantCulture,
                $"would use port {shared} for both plain text and TLS; choose a port further away, such as {plainPorts[0] + 100}");
            yield return CommonRules.Error("tls.port", tlsPorts[0], message, code: "tls-port-overlap");
        }
        else if (tlsPorts.Exists(port => port < SettingsRules.MinPort))
        {
            var lowest = tlsPorts[0] + SettingsRules.MinPort - tlsPorts.Min();
            var message = string.Create(CultureInfo.InvariantCulture, $"must be at least {lowest}, because the sentinels' ports move with it");
            yield return CommonRules.Error("tls.port", tlsPorts[0], message, code: "out-of-range");
        }
    }

    private static IEnumerable<SettingError> ValidateRange(RedisPlan plan)
    {
        var listeners = plan.Nodes.SelectMany(n => n.Ports.Select(port => (n.Name, Port: port, Setting: n.SettingOf(port))));
        foreach (var nodes in listeners.GroupBy(listener => listener.Setting, StringComparer.Ordinal))
        {
            var configuredPort = nodes.First().Port;
            var last = nodes.MaxBy(p => p.Port);
            if (last.Port <= HighestPort)
                continue;

            var highestSetting = HighestPort - (last.Port - configuredPort);
            var message = string.Create(
                CultureInfo.InvariantCulture,
                $"must be between {SettingsRules.MinPort} and {highestSetting}: {last.Name} would listen on {last.Port}, "
                + $"but the highest port is {HighestPort}");
            yield return CommonRules.Error(nodes.Key, configuredPort, message, code: "port-overflow");
        }
    }
}
