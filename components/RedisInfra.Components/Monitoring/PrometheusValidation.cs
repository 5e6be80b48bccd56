using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Validates that a <see cref="PrometheusServer"/> can monitor deployments. Error paths are relative to the deployment.</summary>
internal static class PrometheusValidation
{
    private const string Setting = "monitoring.prometheus.enabled";

    /// <summary>Validates one deployment's platform and monitoring settings.</summary>
    /// <param name="port">The Prometheus server's port.</param>
    public static IEnumerable<SettingError> Validate(RedisPlatform platform, MonitoringSettings monitoring, int port)
    {
        if (port is < 1024 or > 65535)
        {
            yield return new SettingError(
                "monitoring.prometheus.port",
                port.ToString(CultureInfo.InvariantCulture),
                "must be between 1024 and 65535, because lower ports need root")
            { Code = "out-of-range" };
        }

        if (platform.InsteadOfPrometheus is { } instead)
        {
            yield return new SettingError(Setting, "true", instead) { Code = "unsupported-on-platform" };
        }
        else if (!monitoring.Enabled)
        {
            yield return new SettingError(
                Setting,
                "true",
                "needs the metrics exporter; also set `monitoring.enabled: true`")
            { Code = "needs-other-setting" };
        }
    }

    /// <summary>Validates that a deployment runs in the same place as the first deployment, which is where the server runs.</summary>
    public static IEnumerable<SettingError> Validate(RedisPlatform platform, string first, RedisPlatform ofFirst)
    {
        if (PlaceOf(platform) != PlaceOf(ofFirst))
        {
            yield return new SettingError(Setting, "true",
                $"the stack's only Prometheus runs next to {first} and cannot reach this deployment; "
                + "set this to false for one of the two, and monitor that deployment with the files from `redisinfra monitor`")
            { Code = "prometheus-out-of-reach" };
        }
    }

    private static (string Kind, string? Engine) PlaceOf(RedisPlatform platform) => (platform.Kind, platform.Daemon);
}
