using System.Collections.Immutable;
using System.Globalization;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The stack's single bundled Prometheus, which scrapes every deployment that enables it.</summary>
internal sealed class StackPrometheus(IEnumerable<DeploymentConfig> deployments)
{
    private const string AlertmanagersSetting = "monitoring.prometheus.alertmanagers";

    private const string Name = "prometheus";

    private readonly ImmutableArray<DeploymentConfig> _scraped = [.. deployments.Where(d => d.Prometheus.Enabled)];

    private int Port => _scraped[0].Prometheus.Port;

    /// <summary>The process that systemd must keep running. Null if there is no Prometheus, or if its platform restarts it.</summary>
    public HostProcess? Process => _scraped.IsEmpty ? null : _scraped[0].Platform.PrometheusProcess(Name);

    /// <summary>Validates one deployment's settings for Prometheus.</summary>
    public static IEnumerable<SettingError> Validate(RedisPlatform? platform, StackMonitoring monitoring) => platform is null || !monitoring.Prometheus.Enabled
        ? []
        : [
            .. PrometheusValidation.Validate(platform, monitoring, monitoring.Prometheus.Port),
            .. Alertmanagers.Validate(AlertmanagersSetting, monitoring.Prometheus.Alertmanagers ?? [], platform),
        ];

    /// <summary>Finds deployments that disagree about Prometheus or conflict with it. Each error's path is relative to its deployment.</summary>
    public IEnumerable<(DeploymentConfig Deployment, SettingError Error)> Validate(DeploymentSet set)
    {
        if (_scraped.IsEmpty)
        {
            return [];
        }

        var first = _scraped[0];
        var errors = new List<(DeploymentConfig Deployment, SettingError Error)>();
        foreach (var deployment in _scraped)
        {
            var portErrors = ValidateSamePort(deployment.Prometheus.Port);
            var platformErrors = PrometheusValidation.Validate(deployment.Platform, first.Name, first.Platform);
            errors.AddRange(portErrors.Concat(platformErrors).Concat(ValidateSameAlertmanagers(deployment)).Select(error => (deployment, error)));
        }

        errors.AddRange(set.Add(Name, Port).Select(error => (first, error)));
        return errors;
    }

    /// <summary>Checks that the host can run Prometheus.</summary>
    public IEnumerable<(DeploymentConfig Deployment, SettingError Error)> CheckHost() =>
        _scraped.IsEmpty ? [] : _scraped[0].Platform.CheckPrometheus(Name, Port).Select(error => (_scraped[0], error));

    /// <summary>Registers Prometheus. Returns null if no deployment enables it.</summary>
    public PrometheusServer? Register(IReadOnlyDictionary<string, Redis> components, DockerProviders dockerProviders, ComponentResourceOptions? shared)
    {
        if (_scraped.IsEmpty)
        {
            return null;
        }

        var options = new ComponentResourceOptions();
        dockerProviders.AddTo(options, _scraped[0]);
        var args = new PrometheusServerArgs
        {
            Deployments = [.. _scraped.Select(d => components[d.Name])],
            Port = Port,
            Alertmanagers = AlertmanagersOf(_scraped[0]),
        };
        return new PrometheusServer(Name, args, ComponentResourceOptions.Merge(shared, options));
    }

    private static ImmutableArray<string> AlertmanagersOf(DeploymentConfig deployment) =>
        deployment.Prometheus.Alertmanagers ?? [];

    private IEnumerable<SettingError> ValidateSameAlertmanagers(DeploymentConfig deployment)
    {
        if (!AlertmanagersOf(deployment).ToHashSet(StringComparer.Ordinal).SetEquals(AlertmanagersOf(_scraped[0])))
        {
            var message = $"a stack has one Prometheus, and {_scraped[0].Name} gives it other Alertmanagers. Set them once, under `redisinfra:defaults`";
            yield return new SettingError(AlertmanagersSetting, Found: null, message) { Code = "prometheus-alertmanagers-differ" };
        }
    }

    private IEnumerable<SettingError> ValidateSamePort(int port)
    {
        if (port != Port)
        {
            var found = port.ToString(CultureInfo.InvariantCulture);
            var message = string.Create(
                CultureInfo.InvariantCulture,
                $"a stack has one Prometheus, and {_scraped[0].Name} sets its port to {Port}. Set the port once, under `redisinfra:defaults`");
            yield return new SettingError("monitoring.prometheus.port", found, message) { Code = "prometheus-port-differs" };
        }
    }
}
