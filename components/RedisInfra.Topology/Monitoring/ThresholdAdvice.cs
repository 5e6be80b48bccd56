using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>Warns of alert thresholds that cannot be applied as they are written. Deployments often share them as defaults, so they are no errors.</summary>
internal static class ThresholdAdvice
{
    /// <summary>Warns of the thresholds of a deployment without monitoring. AKS has the alerts on backups even then.</summary>
    public static IEnumerable<SettingAdvice> WithoutMonitoring(MonitoringSettings monitoring) =>
        from alert in WithThreshold(monitoring.Alerts)
        where !monitoring.Enabled && alert.Name is not "RedisBackupLate"
        select Warning(alert, "has no effect, because monitoring is off. Set `monitoring.enabled: true`, or remove the threshold");

    /// <summary>Warns of the thresholds that a monitored deployment's Prometheus rules do not contain.</summary>
    public static IEnumerable<SettingAdvice> Of(WatchedDeployment deployment)
    {
        var monitoring = deployment.Settings.Monitoring;
        if (!monitoring.Enabled)
            yield break;
        foreach (var alert in WithThreshold(monitoring.Alerts))
        {
            if (FindProblem(deployment, alert) is { } problem)
                yield return Warning(alert, problem);
        }
    }

    private static string? FindProblem(WatchedDeployment deployment, AlertRule alert)
    {
        if (!alert.Applies(deployment))
        {
            return "has no effect, because the alert does not apply to this deployment's topology, platform or settings. "
                + "Remove the threshold, or add the alert to `monitoring.alerts.off`";
        }

        var ignoresThreshold = alert.Expression(deployment, 1) == alert.Expression(deployment, 2);
        if (ignoresThreshold)
            return "has no effect, because the alert has no threshold. Remove it";

        var stated = deployment.Settings.Monitoring.Alerts.Thresholds[alert.Name];
        var used = alert.ThresholdFor(deployment);
        if (used == stated)
            return null;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{stated} does not fit the deployment's other settings, so the alert uses {used}. See {PrometheusRules.RunbookOf(alert)}");
    }

    // An alert that the user has turned off needs no explanation.
    private static IEnumerable<AlertRule> WithThreshold(AlertSettings alerts) => AlertRules.All.Where(
        alert => alerts.Enabled && alerts.Thresholds.ContainsKey(alert.Name) && !alerts.Off.Contains(alert.Name, StringComparer.Ordinal));

    private static SettingAdvice Warning(AlertRule alert, string message) =>
        new($"monitoring.alerts.thresholds.{alert.Name}", $"{message} [threshold-unused]", IsWarning: true);
}
