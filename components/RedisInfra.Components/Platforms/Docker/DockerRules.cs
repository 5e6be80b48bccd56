using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>Validates a deployment's settings for the Docker platform.</summary>
internal static partial class DockerRules
{
    public static IEnumerable<SettingError> Validate(DockerPlatform platform, RedisTopology topology, RedisSettings settings) =>
        Image("platform.image", platform.Image)
            .Concat(Image("platform.exporterImage", platform.ExporterImage))
            .Concat(Image("platform.prometheusImage", platform.PrometheusImage))
            .Concat(Image("platform.uiImage", platform.UiImage))
            .Concat(ModuleBundle.ValidateImage(platform.Image, settings))
            .Concat(Subnet(platform.Subnet))
            .Concat(Ipv6Subnet(platform.Ipv6Subnet))
            .Concat(HostAddress(platform, topology, settings))
            .Concat(JoinedNetwork.Validate(platform, topology.Shape(settings).DataNodes))
            .Concat(Allowed(platform, settings))
            .Concat(Size(topology.Shape(settings)))
            .Concat(Containers(platform));

    private static IEnumerable<SettingError> Image(string path, string image)
    {
        if (!ImagePattern().IsMatch(image))
        {
            yield return new SettingError(path, image, $"must be an image name with a tag or a digest, such as {DefaultImages.Server}");
        }
    }

    private static IEnumerable<SettingError> Containers(DockerPlatform platform)
    {
        foreach (var (key, value) in platform.Labels)
        {
            if (key.StartsWith("redisinfra.", StringComparison.Ordinal))
                yield return new($"platform.labels.{key}", value, "is reserved for redisinfra; remove this label");
        }

        foreach (var error in Keys("platform.labels", platform.Labels.Entries.Keys).Concat(Keys("platform.logging.options", platform.Logging.Options.Keys)))
            yield return error;

        foreach (var (name, limit) in platform.Ulimits)
        {
            if (!UlimitPattern().IsMatch(name) || limit < 1)
            {
                yield return new($"platform.ulimits.{name}", limit.ToString(CultureInfo.InvariantCulture),
                    "must be a Docker ulimit name with a value of at least 1, such as nofile: 65536");
            }
        }
    }

    private static IEnumerable<SettingError> Keys(string path, IEnumerable<string> keys) =>
        from key in keys
        where key.Length == 0 || key.Contains('=', StringComparison.Ordinal)
        select new SettingError(path, key, "a key must not be empty or contain `=`");

    private static IEnumerable<SettingError> Subnet(string range)
    {
        if (!IPNetwork.TryParse(range, out var network) || network.BaseAddress.AddressFamily != AddressFamily.InterNetwork
            || network.PrefixLength is < 8 or > DockerSubnet.Prefix)
        {
            yield return new SettingError("platform.subnet", range,
                "must be an IPv4 network of /8 to /24, such as 10.192.0.0/10; each deployment gets a /24 from it");
        }
    }

    private static IEnumerable<SettingError> Ipv6Subnet(string? range)
    {
        if (range is not null && !IsUsableIpv6Range(range))
        {
            yield return new SettingError("platform.ipv6Subnet", range,
                "must be an IPv6 network of /8 to /64, such as fd12:3456:789a::/48; each deployment gets a /64 from it");
        }
    }

    private static bool IsUsableIpv6Range(string range) =>
        IPNetwork.TryParse(range, out var network)
        && network.BaseAddress is { AddressFamily: AddressFamily.InterNetworkV6, IsIPv6LinkLocal: false, IsIPv6Multicast: false }
        && network.PrefixLength is >= 8 and <= DockerSubnet.PrefixOfIpv6;

    private static IEnumerable<SettingError> HostAddress(DockerPlatform platform, RedisTopology topology, RedisSettings settings)
    {
        if (platform.HostAddress is not { } host)
        {
            yield break;
        }

        if (platform.Loopback == true)
        {
            yield return new SettingError("platform.loopback", "true", "makes the nodes announce 127.0.0.1; remove either this setting or `hostAddress`")
            { Code = "conflicting-settings" };
        }

        if (!platform.HostPorts)
        {
            yield return new SettingError("platform.hostAddress", host,
                "applies only to published ports; also set `hostPorts: true`, or remove this setting")
            { Code = "needs-other-setting" };
        }

        if (!IPAddress.TryParse(host, out var address) || address.AddressFamily != AddressFamily.InterNetwork || address.Equals(IPAddress.Any))
        {
            yield return new SettingError("platform.hostAddress", host,
                "must be an IPv4 address of the host that both containers and clients can reach, such as 192.168.1.20")
            { Code = "invalid-value" };
        }
        else if (IPAddress.IsLoopback(address) && (topology.Shape(settings).DataNodes > 1 || settings.Monitoring.Enabled))
        {
            yield return new SettingError("platform.hostAddress", host,
                "is a loopback address, which points each container at itself and works only for a single node without monitoring; use another address "
                + "of the host, such as 192.168.1.20, or replace this setting with `loopback: true`")
            { Code = "loopback-address" };
        }
        else if (!IPAddress.IsLoopback(address))
        {
            foreach (var error in NetworkRules.RequirePassword(settings, "platform.hostAddress", host, "other machines"))
                yield return error;
        }
    }

    // The host and the containers in the deployment's network can always reach the nodes.
    private static IEnumerable<SettingError> Allowed(DockerPlatform platform, RedisSettings settings) => NetworkRules.Within(
        settings.Networking,
        [.. new[] { platform.Subnet, platform.Ipv6Subnet }.Where(range => IPNetwork.TryParse(range, out _)).Select(range => IPNetwork.Parse(range!))],
        platform.HostAddress is null
            ? "cannot connect, because the nodes are reachable only from the Docker host; publish their ports with `platform.hostPorts: true` and `platform.hostAddress`"
            : "cannot be enforced, because Docker accepts any client on a published port; remove this setting and use the host's firewall (chain DOCKER-USER)");

    private static IEnumerable<SettingError> Size(ExpectedShape shape)
    {
        if (shape.Primaries > DockerSubnet.MaxShards)
        {
            yield return new SettingError("topology.shards", shape.Primaries.ToString(CultureInfo.InvariantCulture),
                $"must be at most {DockerSubnet.MaxShards}, because a deployment's Docker network has no addresses for more shards");
        }
    }

    [GeneratedRegex(@"^[a-z]+\z", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex UlimitPattern();

    [GeneratedRegex(@"^[a-z0-9][a-z0-9._:/-]*(:[A-Za-z0-9._-]+|@sha256:[0-9a-f]{64})\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex ImagePattern();
}
