using System.Net.NetworkInformation;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Moves a deployment off the ports that are in use on this machine, where the source often runs.</summary>
internal static class PortAdoption
{
    private const int Step = 100;

    public static void Add(RedisPlan plan, AdoptedSettings settings)
    {
        var taken = IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Select(listener => listener.Port).ToHashSet();
        foreach (var nodes in plan.Nodes.GroupBy(node => node.PortSetting, StringComparer.Ordinal))
            MoveIfTaken(nodes.Key, [.. nodes.SelectMany(node => node.Ports)]);
        if (plan.Exporter is { } exporter)
            MoveIfTaken("monitoring.port", [exporter.Port]);

        void MoveIfTaken(string setting, int[] ports)
        {
            var shift = 0;
            while (Array.Exists(ports, port => taken.Contains(port + shift)))
                shift += Step;
            if (shift == 0)
                return;
            settings.Set(setting, ports.Min() + shift);
            settings.Warn($"{setting}: is {ports.Min() + shift}, because port {ports.First(taken.Contains)} is in use on this machine");
        }
    }
}
