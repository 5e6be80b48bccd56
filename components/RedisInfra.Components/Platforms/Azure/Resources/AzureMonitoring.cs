using Pulumi;
using Pulumi.AzureNative.Monitor;
using Pulumi.AzureNative.Monitor.Inputs;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>Registers a service's diagnostic settings and metric alerts.</summary>
internal sealed class AzureMonitoring(PlatformRequest request, AzurePlan plan, Output<string> group)
{
    /// <summary>Registers and returns the diagnostic setting of a resource, if the settings name a destination.</summary>
    public IEnumerable<Resource> RegisterDiagnostics(string suffix, CustomResource of, bool logs, bool metrics)
    {
        if (!plan.Platform.Diagnostics.IsSet)
        {
            return [];
        }

        var args = new DiagnosticSettingArgs { Name = "redisinfra", ResourceUri = of.Id };
        if (plan.Platform.Diagnostics.Workspace is { } workspace)
        {
            args.WorkspaceId = workspace;
        }

        if (plan.Platform.Diagnostics.StorageAccount is { } account)
        {
            args.StorageAccountId = account;
        }

        if (logs)
        {
            args.Logs.Add(new DiagnosticsLogSettingsArgs { CategoryGroup = "allLogs", Enabled = true });
        }

        if (metrics)
        {
            args.Metrics.Add(new DiagnosticsMetricSettingsArgs { Category = "AllMetrics", Enabled = true });
        }

        return [new DiagnosticSetting(Name(suffix), args, request.Child())];
    }

    public void RegisterAlerts(CustomResource service, IEnumerable<AzureAlert> alerts)
    {
        if (plan.Settings.Monitoring is not { Enabled: true, Alerts.Enabled: true })
        {
            return;
        }

        foreach (var alert in alerts.Select(Adjusted).OfType<AzureAlert>())
        {
            _ = new MetricAlert(Name($"alert-{alert.Name}"), AlertArgs(service, alert), request.Child());
        }
    }

    // Applies the deployment's threshold to an alert. Returns null if the deployment does not have the alert's rule.
    private AzureAlert? Adjusted(AzureAlert alert)
    {
        var alerts = plan.Settings.Monitoring.Alerts;
        if (alert.Rule is not { } rule)
        {
            return alert;
        }

        if (!AlertRules.Has(new(plan.Platform.Stack!, request.Deployment.Plan, plan.Settings), rule))
        {
            return null;
        }

        return alerts.Thresholds.TryGetValue(rule, out var threshold) ? alert with { Threshold = threshold * alert.Scale } : alert;
    }

    private MetricAlertArgs AlertArgs(CustomResource service, AzureAlert alert)
    {
        var args = new MetricAlertArgs
        {
            RuleName = $"{plan.ServiceName}-{alert.Name}",
            ResourceGroupName = group,
            Location = "global",
            Description = alert.Meaning,
            Enabled = true,
            Severity = alert.Severity,
            Scopes = { service.Id },
            EvaluationFrequency = "PT1M",
            WindowSize = alert.Window,
            Criteria = new MetricAlertSingleResourceMultipleMetricCriteriaArgs
            {
                OdataType = "Microsoft.Azure.Monitor.SingleResourceMultipleMetricCriteria",
                AllOf = { CriterionOf(alert) },
            },
            Tags = AzureTags.Of(plan),
        };
        foreach (var id in plan.Platform.ActionGroups)
        {
            args.Actions.Add(new MetricAlertActionArgs { ActionGroupId = id });
        }

        return args;
    }

    private static MetricCriteriaArgs CriterionOf(AzureAlert alert)
    {
        var criterion = new MetricCriteriaArgs
        {
            CriterionType = "StaticThresholdCriterion",
            Name = alert.Name,
            MetricName = alert.Metric.Name,
            Operator = alert.Operator,
            Threshold = alert.Threshold,
            TimeAggregation = alert.Aggregation,
        };
        if (alert.SplitBy is { } dimension)
        {
            criterion.Dimensions.Add(new MetricDimensionArgs { Name = dimension, Operator = "Include", Values = { "*" } });
        }

        return criterion;
    }

    private string Name(string suffix) => $"{request.Name}-{suffix}";
}
