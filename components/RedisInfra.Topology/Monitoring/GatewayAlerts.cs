using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>The alerts on the gateway for external clients. Each of its containers is a target, whose <c>node</c> is the pod.</summary>
internal static class GatewayAlerts
{
    public static ImmutableArray<AlertRule> All { get; } =
    [
        new(
            "RedisGatewayDown", AlertSeverity.Critical, Minutes: 2,
            Expression: (d, _) =>
                $"{d.OfGateway("up")} == 0 or absent({d.OfGateway("up")}) and on () {AlertExpressions.AnyNodeUp(d)}",
            Summary: "the gateway {{ $labels.node }} is down, hung or not scraped, so external clients may be cut off",
            Runbook: """
                A pod of the gateway (docs/how-to/external-clients.md) does not run or does not answer. `redisinfra status` names the cause, and
                `redisinfra logs DEPLOYMENT-gateway` prints the logs. If `status` finds nothing, Prometheus does not scrape the gateway: generate
                `scrape.yml` again (docs/how-to/monitoring.md#use-your-own-prometheus-and-grafana).
                """)
        {
            Applies = HasGateway,
        },
        // Kubernetes restarts a hung container before RedisGatewayDown fires.
        new(
            "RedisGatewayRestarted", AlertSeverity.Warning, Minutes: 1,
            Expression: (d, _) => $"changes({Metric(d, "start_time_seconds")}[15m]) > 0",
            Summary: "the gateway {{ $labels.node }} was hung, crashed or ran out of memory, and its clients were disconnected",
            Runbook: "Kubernetes has restarted a container of the gateway. `redisinfra logs DEPLOYMENT-gateway` shows its last lines and how it exited.")
        {
            Applies = HasGateway,
        },
        new(
            "RedisGatewayFull", AlertSeverity.Critical, Minutes: 1,
            Expression: (d, _) => IsFull(d),
            Summary: "the gateway {{ $labels.node }} is full, and refuses external clients",
            Runbook: """
                A pod of the gateway refuses new clients. Raise `platform.resources.proxy.memory`, or look for an application that leaks connections with
                `redisinfra diagnose`.
                """)
        {
            Applies = HasGateway,
        },
        new(
            "RedisGatewaySaturated", AlertSeverity.Warning, Minutes: 5,
            Expression: (d, threshold) => $"100 * avg_over_time({Metric(d, "busy_ratio")}[2m]) > {threshold}",
            Summary: "the gateway {{ $labels.node }} is busy {{ humanize $value }} % of the time, so external requests wait",
            Runbook: """
                A pod of the gateway is busy over {threshold}% of the time. Raise `platform.resources.proxy.cpu` and any `cpuLimit`, or spread the clients
                over more pods.
                """)
        {
            Applies = HasGateway,
            Threshold = 90,
        },
        new(
            "RedisGatewayCertificateEnds", AlertSeverity.Warning, Minutes: 5,
            Expression: (d, threshold) =>
                $"(min({Metric(d, "certificate_expiry_timestamp_seconds")}) - time()) / 86400 < {threshold}",
            Summary: "the gateway's own certificate expires in {{ humanize $value }} days",
            Runbook: "The gateway's own certificate, or a CA in its chain, expires within {threshold} days. Renew it in its Secret.")
        {
            Applies = HasGateway,
            Threshold = 10,
        },
    ];

    private static bool HasGateway(WatchedDeployment d) => d.Plan.External is not null;

    private static string Metric(WatchedDeployment d, string name, string extraMatchers = "") =>
        d.OfGateway($"redisinfra_gateway_{name}", extraMatchers);

    // The counter shows a gateway that was full between two scrapes.
    private static string IsFull(WatchedDeployment d)
    {
        var refused = Metric(d, "refused_connections_total", "reason=\"full\"");
        var isAtLimit = $"{Metric(d, "connections")} >= {Metric(d, "max_connections")}";
        return $"max by (node) (increase({refused}[5m]) > 0 or {isAtLimit})";
    }
}
