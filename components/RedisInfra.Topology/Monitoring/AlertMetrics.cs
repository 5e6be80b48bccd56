using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>Finds the exporter's metrics that a deployment's alerts need. An alert without its metric never fires.</summary>
internal static partial class AlertMetrics
{
    // The exporter has these only once there is something to report, or else the alert works without them.
    private static readonly string[] s_optional =
    [
        "redis_connected_slave_lag_seconds",
        "redis_errors_total",
        "redis_latency_spike_last",
        "redis_master_link_up",
        "redis_master_sync_in_progress",
        "redis_mem_not_counted_for_eviction_bytes",
    ];

    /// <summary>Returns the alerts by the metric that they need, or null if the deployment has no alerts.</summary>
    public static ImmutableSortedDictionary<string, ImmutableArray<string>>? Of(RedisPlan plan, RedisSettings settings)
    {
        var deployment = new WatchedDeployment(Stack: "", plan, settings);
        var uses =
            from alert in AlertRules.Of(deployment)
            from metric in NamesIn(alert.Expression(deployment, alert.Threshold))
            select (Alert: alert.Name, Metric: metric);
        var alerts = uses
            .GroupBy(use => use.Metric, use => use.Alert, StringComparer.Ordinal)
            .ToImmutableSortedDictionary(use => use.Key, use => use.ToImmutableArray(), StringComparer.Ordinal);
        return alerts.IsEmpty ? null : alerts;
    }

    private static IEnumerable<string> NamesIn(string expression) =>
        Selector().Matches(expression).Select(match => match.Groups["name"].Value).Except(s_optional, StringComparer.Ordinal);

    [GeneratedRegex(@"\b(?<name>redis_[a-z_]+)\{", RegexOptions.None, matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex Selector();
}
