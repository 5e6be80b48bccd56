using System.Collections.Immutable;
using System.Globalization;
using System.Xml;
using Pulumi;
using Pulumi.AzureNative.ContainerService;
using Pulumi.AzureNative.Monitor;
using Pulumi.AzureNative.Monitor.Inputs;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Sends the metrics that a cluster's add-on scrapes to an Azure Monitor workspace, and evaluates the deployments' alerts there.</summary>
internal sealed class ManagedPrometheus
{
    private const int MostRulesPerGroup = 20;
    private const string Stream = "Microsoft-PrometheusMetrics";
    private const string Destination = "workspace";

    private const string NoActionGroup = "the alerts send no notifications, and show only in the Azure portal. "
        + "Add the resource id of an action group. See `Managed Prometheus` in docs/how-to/aks.md [no-action-group]";

    // A workspace's name and an endpoint's name have at most 44 characters.
    private const int LongestPrefix = 33;

    private readonly ChildRequest _request;
    private readonly AksSettings _settings;
    private readonly Output<string> _group;
    private readonly Output<string> _workspace;
    private int _groups;

    /// <param name="cluster">Null for an existing cluster, whose add-on already sends its metrics to the workspace.</param>
    public ManagedPrometheus(ChildRequest request, AksSettings settings, Output<string> group, ManagedCluster? cluster)
    {
        _request = request;
        _settings = settings;
        _group = group;
        var prefix = AksProfiles.DnsPrefix(settings.Name);
        var name = $"{prefix[..Math.Min(prefix.Length, LongestPrefix)].TrimEnd('-')}-prometheus";
        _workspace = settings.Prometheus.Workspace is { } existing ? Output.Create(existing.Value) : Workspace(name).Id;
        if (cluster is null)
            return;
        _ = new DataCollectionRuleAssociation($"{request.Name}-prometheus-association", new DataCollectionRuleAssociationArgs
        {
            AssociationName = "ContainerInsightsMetricsExtension",
            ResourceUri = cluster.Id,
            DataCollectionRuleId = Rule(name).Id,
        }, request.Child());
    }

    /// <summary>Returns a deployment whose rules Azure accepts.</summary>
    public static WatchedDeployment WithinLimits(WatchedDeployment deployment) =>
        deployment with { MostRulesPerGroup = MostRulesPerGroup, ShortestFor = TimeSpan.FromMinutes(1) };

    /// <summary>Registers a deployment's alerts. The add-on has no PrometheusRule kind, so they are Azure resources.</summary>
    /// <param name="certificatesEnd">Null if the deployment has no certificates of its own.</param>
    public void AddAlerts(WatchedDeployment deployment, Output<DateTimeOffset?>? certificatesEnd)
    {
        var name = deployment.Plan.Deployment;
        var alerts = PrometheusRules.Of(deployment).ToList();
        foreach (var (index, chunk) in alerts.Chunk(MostRulesPerGroup).Index())
        {
            AddGroup(string.Create(CultureInfo.InvariantCulture, $"{name}-alerts-{index + 1}"), Output.Create<IEnumerable<PrometheusAlert>>(chunk));
        }

        // The certificate alert has its own group, because its expression is unknown until the certificates exist.
        IEnumerable<PrometheusAlert> OfCertificates(DateTimeOffset? end) =>
            PrometheusRules.Of(deployment with { CertificatesEnd = end }).ExceptBy(alerts.Select(a => a.Alert), a => a.Alert, StringComparer.Ordinal);
        if (certificatesEnd is not null && OfCertificates(DateTimeOffset.UnixEpoch).Any())
        {
            AddGroup($"{name}-alerts-certificates", certificatesEnd.Apply(OfCertificates));
        }
    }

    /// <summary>Registers only the alerts on backups. They need no exporter, because the add-on always collects the metrics of Jobs.</summary>
    public void AddBackupAlerts(WatchedDeployment deployment)
    {
        var settings = deployment.Settings with { Monitoring = deployment.Settings.Monitoring with { Enabled = true } };
        var alerts = PrometheusRules.Of(deployment with { Settings = settings })
            .Where(alert => alert.Alert.StartsWith("RedisBackup", StringComparison.Ordinal))
            .ToList();
        if (alerts.Count > 0)
            AddGroup($"{deployment.Plan.Deployment}-alerts-backups", Output.Create<IEnumerable<PrometheusAlert>>(alerts));
    }

    private void AddGroup(string suffix, Output<IEnumerable<PrometheusAlert>> alerts)
    {
        var isFirstGroup = Interlocked.Increment(ref _groups) == 1;

        // For a cluster that the stack creates, its requirements have said so.
        if (isFirstGroup && _settings is { Existing: true, Prometheus.ActionGroups.IsEmpty: true })
            AdviceLog.Write(new($"{_request.Name}.prometheus.actionGroups", NoActionGroup, IsWarning: true));

        // Several stacks can use one existing cluster, and have deployments of the same name.
        var program = Deployment.Instance;
        var owner = _settings.Existing ? $"{_settings.Name}-{program.ProjectName}-{program.StackName}" : _settings.Name;
        var args = new PrometheusRuleGroupArgs
        {
            RuleGroupName = $"{owner}-{suffix}",
            ResourceGroupName = _group,
            Location = _settings.Location,
            Scopes = { _workspace },
            ClusterName = _settings.Prometheus.ClusterLabel ?? _settings.Name,
            Rules = alerts.Apply(all => all.Select(RuleOf).ToImmutableArray()),
            Tags = AksProfiles.Tags(_settings),
        };
        _ = new PrometheusRuleGroup($"{_request.Name}-{suffix}", args, _request.Child());
    }

    private AzureMonitorWorkspace Workspace(string name) => new($"{_request.Name}-prometheus", new AzureMonitorWorkspaceArgs
    {
        AzureMonitorWorkspaceName = name,
        ResourceGroupName = _group,
        Location = _settings.Location,
        Tags = AksProfiles.Tags(_settings),
    }, _request.Child());

    private DataCollectionRule Rule(string name)
    {
        var endpoint = new DataCollectionEndpoint($"{_request.Name}-prometheus-endpoint", new DataCollectionEndpointArgs
        {
            DataCollectionEndpointName = name,
            ResourceGroupName = _group,
            Location = _settings.Location,
            Kind = KnownDataCollectionEndpointResourceKind.Linux,
            Description = $"Receives the Prometheus metrics of {_settings.Name}.",
            Tags = AksProfiles.Tags(_settings),
        }, _request.Child());
        return new($"{_request.Name}-prometheus-rule", new DataCollectionRuleArgs
        {
            DataCollectionRuleName = name,
            ResourceGroupName = _group,
            Location = _settings.Location,
            Kind = KnownDataCollectionRuleResourceKind.Linux,
            DataCollectionEndpointId = endpoint.Id,
            DataSources = new DataCollectionRuleDataSourcesArgs
            {
                PrometheusForwarder = { new PrometheusForwarderDataSourceArgs { Name = "prometheus", Streams = { Stream } } },
            },
            Destinations = new DataCollectionRuleDestinationsArgs
            {
                MonitoringAccounts = { new MonitoringAccountDestinationArgs { Name = Destination, AccountResourceId = _workspace } },
            },
            DataFlows = { new DataFlowArgs { Streams = { Stream }, Destinations = { Destination } } },
            Tags = AksProfiles.Tags(_settings),
        }, _request.Child());
    }

    private ImmutableDictionary<string, object> RuleOf(PrometheusAlert alert) => new Dictionary<string, object>(StringComparer.Ordinal)
    {
        ["alert"] = alert.Alert,
        ["expression"] = alert.Expr,
        ["for"] = XmlConvert.ToString(XmlConvert.ToTimeSpan($"PT{alert.For.ToUpperInvariant()}")), // PT1M, as Azure writes it
        ["enabled"] = true,
        ["severity"] = alert.Labels["severity"] switch { "critical" => 1, "warning" => 2, _ => 3 },
        ["labels"] = alert.Labels.ToImmutableDictionary(StringComparer.Ordinal),
        ["annotations"] = alert.Annotations.ToImmutableDictionary(StringComparer.Ordinal),
        ["resolveConfiguration"] = ImmutableDictionary<string, object>.Empty.Add("autoResolved", true).Add("timeToResolve", "PT5M"),
        ["actions"] = _settings.Prometheus.ActionGroups.Select(
            id => ImmutableDictionary<string, string>.Empty.Add("actionGroupId", id)).ToImmutableArray(),
    }.ToImmutableDictionary(StringComparer.Ordinal);
}
