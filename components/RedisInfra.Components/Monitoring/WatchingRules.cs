using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Whether a <see cref="PrometheusServer"/> can look at deployments. Paths start at the deployment.</summary>
public static class WatchingRules
{
    private const string Setting = "monitoring.prometheus.enabled";

    /// <summary>What stands against a deployment by itself.</summary>
    /// <param name="port">The server's.</param>
    public static IEnumerable<SettingError> Validate(RedisPlatform platform, MonitoringSettings monitoring, int port)
    {
        if (port is < 1024 or > 65535)
        {
            yield return new SettingError("monitoring.prometheus.port", port.ToString(CultureInfo.InvariantCulture), "must lie between 1024 and 65535; lower ones need root") { Code = "out-of-range" };
        }

        if (platform.InsteadOfPrometheus is { } instead)
        {
            yield return new SettingError(Setting, "true", instead) { Code = "unsupported-on-platform" };
        }
        else if (!monitoring.Enabled)
        {
            yield return new SettingError(Setting, "true", "has nothing to ask without the exporter: write `monitoring.enabled: true`, too") { Code = "needs-other-setting" };
        }
    }

    /// <summary>What stands against a deployment beside the one with which the server runs.</summary>
    public static IEnumerable<SettingError> Validate(RedisPlatform platform, string first, RedisPlatform ofFirst)
    {
        if (PlaceOf(platform) != PlaceOf(ofFirst))
        {
            yield return new SettingError(Setting, "true",
                $"one Prometheus looks at all, and it runs where {first} does, from where this deployment isn't reached: write false for one of them, and take what `redisinfra monitor` writes")
            { Code = "prometheus-out-of-reach" };
        }
    }

    private static (string Kind, string? Engine) PlaceOf(RedisPlatform platform) => (platform.Kind, (platform as DockerPlatform)?.Host);
}
