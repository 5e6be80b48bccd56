using System.Collections.Immutable;
using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>Generates a deployment's Prometheus alerting rules.</summary>
internal static class PrometheusRules
{
    private static readonly TimeSpan s_step = TimeSpan.FromSeconds(15);

    /// <summary>Returns the name of the deployment's rule group.</summary>
    public static string GroupOf(WatchedDeployment deployment) => $"redis {deployment.Plan.Deployment}";

    /// <summary>Returns the deployment's rules, or none if monitoring is off.</summary>
    public static IEnumerable<PrometheusAlert> Of(WatchedDeployment deployment) =>
        AlertRules.Of(deployment).Select(rule => ToAlert(rule, deployment));

    internal static string RunbookOf(AlertRule rule) => $"docs/runbooks.md#{rule.Name.ToLowerInvariant()}";

    private static PrometheusAlert ToAlert(AlertRule rule, WatchedDeployment deployment)
    {
        var threshold = rule.ThresholdFor(deployment);
        var expression = rule.Expression(deployment, threshold);
        var wait = TimeSpan.FromMinutes(rule.Minutes);
        if (wait < deployment.ShortestFor)
        {
            expression = Remembered(HeldFor(expression, wait), deployment.ShortestFor);
            wait = deployment.ShortestFor;
        }

        // The rule sets the stack and deployment labels itself, because aggregations such as count() drop them.
        var labels = Map(("stack", deployment.Stack), ("deployment", deployment.Plan.Deployment), ("severity", WireName.Of(rule.Severity)));
        var annotations = Map(
            ("summary", $"Redis {deployment.Stack}/{deployment.Plan.Deployment}: {rule.Summary}"),
            ("runbook", RunbookOf(rule)));
        return new PrometheusAlert(rule.Name, expression, Seconds(wait), labels, annotations);
    }

    // Does the work of a short `for` inside the query. The range ends between two steps, because Prometheus 2 and 3 treat its edge differently.
    private static string HeldFor(string expression, TimeSpan wait)
    {
        if (wait == TimeSpan.Zero)
            return expression;
        var steps = (int)(wait / s_step) + 1;
        var range = Seconds(wait + (s_step / 3));
        return string.Create(CultureInfo.InvariantCulture, $"({expression}) and count_over_time(({expression})[{range}:{Seconds(s_step)}]) == {steps}");
    }

    // A longer `for` would miss a fault that ends sooner. So the query keeps its result for the wait, one evaluation before it, and late samples.
    private static string Remembered(string expression, TimeSpan wait) => $"last_over_time(({expression})[{Seconds(3 * wait)}:{Seconds(s_step)}])";

    private static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds}s");

    private static ImmutableSortedDictionary<string, string> Map(params (string Key, string Value)[] entries) =>
        entries.ToImmutableSortedDictionary(e => e.Key, e => e.Value, StringComparer.Ordinal);
}
