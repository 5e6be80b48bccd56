using System.Net;
using System.Net.Sockets;

namespace RedisInfra.Topology;

/// <summary>Works out the <see cref="RedisPlan.Subnet"/> that the outputs and records of releases before 0.13.0 lack.</summary>
internal static class ContainerSubnet
{
    private const int Prefix = 24;

    /// <summary>Returns null unless the nodes have the addresses of their containers. Nodes with published ports share the host's address.</summary>
    public static string? Of(string platform, IReadOnlyList<RunningNode> nodes)
    {
        // Elsewhere than on Linux, those addresses rely on a route of the user's own into the daemon's virtual machine.
        if (platform != "docker" || !OperatingSystem.IsLinux() || nodes is not [var first, ..])
            return null;
        if (!IPAddress.TryParse(first.Host, out var address) || address.AddressFamily != AddressFamily.InterNetwork)
            return null;
        var isOfContainer = nodes.Any(node => node.Host != first.Host)
            || first.Control?.Partition?.Join.Contains($" --ip {first.Host} ", StringComparison.Ordinal) == true;
        return isOfContainer ? new IPNetwork(new([.. address.GetAddressBytes()[..^1], 0]), Prefix).ToString() : null;
    }
}
