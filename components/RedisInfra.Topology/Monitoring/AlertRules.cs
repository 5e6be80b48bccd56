using System.Collections.Immutable;
using static RedisInfra.Topology.AlertExpressions;
using static RedisInfra.Topology.AlertSeverity;

namespace RedisInfra.Topology;

/// <summary>
/// The list of all alerts. Except for <see cref="StorageAlerts"/> and <see cref="GatewayAlerts"/>, they use only metrics that redis_exporter can collect as
/// the monitor user, which can read neither keys nor the configuration. If you change an expression, update its series in the promtool tests.
/// </summary>
internal static class AlertRules
{
    /// <summary>The command that a data node's monitor loop sends every few seconds while it is armed, as the server's statistics name it.</summary>
    internal const string HeartbeatCommand = "client|getredir";

    /// <summary>
    /// The label matchers that leave out what the exporter tries on every scrape and may not run. If it could run COMMAND INFO,
    /// it would go on to CONFIG GET on Valkey, which reveals passwords.
    /// </summary>
    internal const string NotDeniedToExporter = "cmd!=\"slowlog|get\",cmd!=\"command|info\"";

    // In the expressions, `d` is the deployment, and `d["metric"]` is the PromQL selector for that metric of its nodes.
    internal static ImmutableArray<AlertRule> All { get; } =
    [
        .. AvailabilityAlerts.All,
        .. MemoryAlerts.All,
        .. ClientAlerts.All,
        .. PersistenceAlerts.All,
        .. StorageAlerts.All,
        .. GatewayAlerts.All,
        // The exporter has no metric for certificate expiry, so the rule contains the expiry time. Renewing the certificates regenerates the rule.
        new(
            "RedisCertificatesEnd", Warning, Minutes: 0,
            Expression: (d, threshold) => $"(vector({d.CertificatesEnd!.Value.ToUnixTimeSeconds()}) - time()) / 86400 < {threshold}",
            Summary: "the TLS certificates expire in {{ humanize $value }} days",
            Runbook: """
                A certificate, or a CA in its chain, expires within {threshold} days. After that, neither clients nor nodes can connect. For a CA, follow
                these steps (docs/how-to/security.md#replace-your-ca). With `tls.issuer: files`, first replace the certificate files. With `files` or
                `selfSigned`, run `pulumi up` or `redisinfra up`, or render and apply the stack. If you installed `alerts.yml` in your own Prometheus,
                generate it again (docs/how-to/monitoring.md#use-your-own-prometheus-and-grafana).
                """)
        {
            Applies = d => d.CertificatesEnd is not null,
            Threshold = 30,
        },
    ];

    /// <summary>The names of all alerts.</summary>
    public static IEnumerable<string> Names => All.Select(a => a.Name);

    /// <summary>Returns whether an alert applies to a deployment and is not turned off.</summary>
    public static bool Has(WatchedDeployment deployment, string name) => Of(deployment).Any(a => a.Name == name);

    /// <summary>Returns the alerts that apply to a deployment and are not turned off.</summary>
    internal static IEnumerable<AlertRule> Of(WatchedDeployment deployment)
    {
        var monitoring = deployment.Settings.Monitoring;
        if (monitoring is not { Enabled: true, Alerts.Enabled: true })
            return [];
        return All.Where(alert => alert.Applies(deployment) && !monitoring.Alerts.Off.Contains(alert.Name, StringComparer.Ordinal));
    }
}
