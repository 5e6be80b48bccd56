using System.Collections.Immutable;
using System.ComponentModel;
using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>Generates a deployment's Prometheus alerting rules.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class PrometheusRules
{
    /// <summary>Returns the name of the deployment's rule group.</summary>
    public static string GroupOf(WatchedDeployment deployment) => $"redis {deployment.Plan.Deployment}";

    /// <summary>Returns the deployment's rules, or none if monitoring is off.</summary>
    public static IEnumerable<PrometheusAlert> Of(WatchedDeployment deployment) =>
        AlertRules.Of(deployment).Select(rule => ToAlert(rule, deployment));

    internal static string RunbookOf(AlertRule rule) => $"docs/runbooks.md#{rule.Name.ToLowerInvariant()}";

    private static PrometheusAlert ToAlert(AlertRule rule, WatchedDeployment deployment)
    {
        var threshold = rule.ThresholdFor(deployment);
        var duration = string.Create(CultureInfo.InvariantCulture, $"{rule.Minutes * 60}s");
        // The rule sets the stack and deployment labels itself, because aggregations such as count() drop them.
        var labels = Map(("stack", deployment.Stack), ("deployment", deployment.Plan.Deployment), ("severity", WireName.Of(rule.Severity)));
        var annotations = Map(
            ("summary", $"Redis {deployment.Stack}/{deployment.Plan.Deployment}: {rule.Summary}"),
            ("runbook", RunbookOf(rule)));
        return new PrometheusAlert(rule.Name, rule.Expression(deployment, threshold), duration, labels, annotations);
    }

    private static ImmutableSortedDictionary<string, string> Map(params (string Key, string Value)[] entries) =>
        entries.ToImmutableSortedDictionary(e => e.Key, e => e.Value, StringComparer.Ordinal);
}
