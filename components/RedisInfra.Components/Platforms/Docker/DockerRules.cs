using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>What the Docker platform can't do, or not with these settings.</summary>
internal static partial class DockerRules
{
    public static IEnumerable<SettingError> Validate(DockerPlatform platform, RedisTopology topology, RedisSettings settings) =>
        Image("platform.image", platform.Image)
            .Concat(Image("platform.exporterImage", platform.ExporterImage))
            .Concat(Image("platform.prometheusImage", platform.PrometheusImage))
            .Concat(Image("platform.uiImage", platform.UiImage))
            .Concat(Subnet(platform.Subnet))
            .Concat(Ipv6Subnet(platform.Ipv6Subnet))
            .Concat(HostAddress(platform, topology, settings))
            .Concat(Allowed(platform, settings))
            .Concat(Size(topology.Shape(settings)))
            .Concat(Containers(platform));

    private static IEnumerable<SettingError> Image(string path, string image)
    {
        if (!ImagePattern().IsMatch(image))
        {
            yield return new SettingError(path, image, "must be an image's name, with a tag or a digest: redis:8.8.3");
        }
    }

    private static IEnumerable<SettingError> Containers(DockerPlatform platform) =>
    [
        .. platform.Labels.Where(l => l.Key.StartsWith("redisinfra.", StringComparison.Ordinal))
            .Select(l => new SettingError($"platform.labels.{l.Key}", l.Value, "is set by redisinfra: leave it out")),
        .. platform.Labels.Keys.Select(key => (Path: "platform.labels", Key: key)).Concat(platform.Logging.Options.Keys.Select(key => (Path: "platform.logging.options", Key: key)))
            .Where(name => name.Key.Length == 0 || name.Key.Contains('=', StringComparison.Ordinal))
            .Select(name => new SettingError(name.Path, name.Key, "can't be a name here: write one without `=`")),
        .. platform.Ulimits.Where(u => !UlimitPattern().IsMatch(u.Key) || u.Value < 1)
            .Select(u => new SettingError($"platform.ulimits.{u.Key}", u.Value.ToString(CultureInfo.InvariantCulture), "must be a limit of the engine's, and at least 1: nofile: 65536")),
    ];

    private static IEnumerable<SettingError> Subnet(string range)
    {
        if (!IPNetwork.TryParse(range, out var network) || network.BaseAddress.AddressFamily != AddressFamily.InterNetwork
            || network.PrefixLength is < 8 or > DockerSubnet.Prefix)
        {
            yield return new SettingError("platform.subnet", range,
                "must be an IPv4 network of /8 to /24, such as 10.192.0.0/10: each deployment takes a /24 of it");
        }
    }

    private static IEnumerable<SettingError> Ipv6Subnet(string? range)
    {
        if (range is not null && (!IPNetwork.TryParse(range, out var network) || network.BaseAddress is { AddressFamily: not AddressFamily.InterNetworkV6 } or { IsIPv6LinkLocal: true } or { IsIPv6Multicast: true }
            || network.PrefixLength is < 8 or > DockerSubnet.PrefixOfIpv6))
        {
            yield return new SettingError("platform.ipv6Subnet", range,
                "must be an IPv6 network of /8 to /64, such as fd12:3456:789a::/48: each deployment takes a /64 of it");
        }
    }

    private static IEnumerable<SettingError> HostAddress(DockerPlatform platform, RedisTopology topology, RedisSettings settings)
    {
        if (platform.HostAddress is not { } host)
        {
            yield break;
        }

        if (!platform.HostPorts)
        {
            yield return new SettingError("platform.hostAddress", host,
                "is announced with published ports only; write `hostPorts: true` beside it, or leave it out")
            { Code = "needs-other-setting" };
        }

        if (!IPAddress.TryParse(host, out var address) || address.AddressFamily != AddressFamily.InterNetwork || address.Equals(IPAddress.Any))
        {
            yield return new SettingError("platform.hostAddress", host,
                "must be an IPv4 address of the host that containers and clients reach, such as 192.168.1.20")
            { Code = "invalid-value" };
        }
        else if (IPAddress.IsLoopback(address) && (topology.Shape(settings).DataNodes > 1 || settings.Monitoring.Enabled))
        {
            yield return new SettingError("platform.hostAddress", host,
                "means each container itself: only a single node without monitoring can announce it; write another address "
                + "of the host, such as 192.168.1.20")
            { Code = "loopback-address" };
        }
    }

    // Containers of the deployment's network, and this host, reach nodes in any case.
    private static IEnumerable<SettingError> Allowed(DockerPlatform platform, RedisSettings settings) => NetworkRules.Within(
        settings.Networking,
        [.. new[] { platform.Subnet, platform.Ipv6Subnet }.Where(range => IPNetwork.TryParse(range, out _)).Select(range => IPNetwork.Parse(range!))],
        platform.HostAddress is null
            ? "can't get in: nodes are reached on the engine's own host alone; publish their ports with `platform.hostPorts: true` and `platform.hostAddress`"
            : "can't be told from others: Docker lets everybody in who reaches a published port; leave it out, and have the host's firewall refuse the others (chain DOCKER-USER)");

    private static IEnumerable<SettingError> Size(ExpectedShape shape)
    {
        if (shape.Primaries > DockerSubnet.MostShards)
        {
            yield return new SettingError("topology.shards", shape.Primaries.ToString(CultureInfo.InvariantCulture),
                $"a deployment's network has addresses for {DockerSubnet.MostShards} shards");
        }
    }

    [GeneratedRegex(@"^[a-z]+\z", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex UlimitPattern();

    [GeneratedRegex(@"^[a-z0-9][a-z0-9._:/-]*(:[A-Za-z0-9._-]+|@sha256:[0-9a-f]{64})\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex ImagePattern();
}
