using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>The definition of one Prometheus alert.</summary>
/// <param name="Name">The alert's name in Prometheus and in docs/runbooks.md.</param>
/// <param name="Minutes">How long the expression must hold before the alert fires.</param>
/// <param name="Expression">Builds the PromQL expression from a deployment and a threshold.</param>
/// <param name="Summary">One sentence that describes the problem. It may contain Prometheus templates.</param>
/// <param name="Runbook">What the alert means and what to do, as Markdown. <c>{threshold}</c> stands for the default threshold.</param>
internal sealed record AlertRule(
    string Name, AlertSeverity Severity, double Minutes, Func<WatchedDeployment, int, string> Expression, string Summary,
    string Runbook)
{
    /// <summary>The runbook with the default threshold.</summary>
    public string DefaultRunbook => Runbook.Replace("{threshold}", Threshold.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);

    /// <summary>The default threshold; 0 if the expression has none.</summary>
    public int Threshold { get; init; }

    /// <summary>Whether the alert applies to a deployment. Default: it applies to all deployments.</summary>
    public Func<WatchedDeployment, bool> Applies { get; init; } = _ => true;

    /// <summary>Keeps a threshold within the range that the deployment's other settings allow. Default: any threshold is allowed.</summary>
    public Func<WatchedDeployment, int, int> Limit { get; init; } = (_, threshold) => threshold;

    /// <summary>Returns the threshold that the alert uses for a deployment.</summary>
    public int ThresholdFor(WatchedDeployment deployment) =>
        Limit(deployment, deployment.Settings.Monitoring.Alerts.Thresholds.GetValueOrDefault(Name, Threshold));
}
