namespace RedisInfra.Topology;

/// <summary>A deployment as Prometheus knows it: every series has the labels <c>stack</c>, <c>deployment</c> and <c>node</c>.</summary>
internal sealed record WatchedDeployment(string Stack, RedisPlan Plan, RedisSettings Settings)
{
    /// <summary>When the deployment's first certificate expires. Null if it has no certificates, or they are managed elsewhere.</summary>
    public DateTimeOffset? CertificatesEnd { get; init; }

    /// <summary>The namespace, by which Kubernetes' own metrics are selected. Null on other platforms.</summary>
    internal string? Namespace { get; init; }

    /// <summary>The claim that holds the data, if the user named one.</summary>
    internal string? ExistingClaim { get; init; }

    /// <summary>The size of the largest rule group that the deployment's Prometheus accepts.</summary>
    internal int MostRulesPerGroup { get; init; } = int.MaxValue;

    /// <summary>The shortest <c>for</c> that the deployment's Prometheus accepts. It must not evaluate its rules less often.</summary>
    internal TimeSpan ShortestFor { get; init; }

    internal ExpectedShape Shape => Plan.Shape;

    internal bool IsCluster => Shape.Slots > 0;

    internal int Replicas => Shape.DataNodes - Shape.Primaries;

    /// <summary>The label matchers that leave followers, such as a migration tool, out of a primary's series about its replicas.</summary>
    internal string PlannedReplicaMatchers
    {
        get
        {
            var hosts = Plan.DataNodes.Select(node => node.Address.Host.Replace(".", "[.]", StringComparison.Ordinal));
            var ports = Plan.DataNodes.Select(node => node.Address.Port);
            return $"slave_ip=~\"{string.Join('|', hosts.Distinct(StringComparer.Ordinal))}\",slave_port=~\"{string.Join('|', ports.Distinct())}\"";
        }
    }

    internal bool HasPersistence => Settings.Persistence.Mode != PersistenceMode.None;

    /// <summary>Returns whether the user has set a threshold for an alert.</summary>
    internal bool HasThreshold(string alert) => Settings.Monitoring.Alerts.Thresholds.ContainsKey(alert);

    /// <summary>Returns the PromQL selector for a metric of this deployment, such as <c>metric{stack="dev",deployment="cache"}</c>.</summary>
    /// <param name="extraMatchers">Further label matchers, such as <c>role="master"</c>.</param>
    internal string this[string metric, string extraMatchers = ""]
    {
        get
        {
            // Prometheus gives every target the metric `up`, and the gateway's pods are targets too.
            var isSharedWithGateway = metric is "up" && Plan.External is not null;
            return Selector(metric, isSharedWithGateway ? $"node!~{GatewayPods}" : "", extraMatchers);
        }
    }

    private string GatewayPods => $"\"{Plan.Deployment}-gateway-.+\"";

    /// <summary>Returns the PromQL selector for a metric of the gateway for external clients.</summary>
    internal string OfGateway(string metric, string extraMatchers = "") => Selector(metric, $"node=~{GatewayPods}", extraMatchers);

    /// <summary>Returns a range selector, such as <c>metric{…}[5m]</c>.</summary>
    internal string Over(string metric, string time) => $"{this[metric]}[{time}]";

    private string Selector(string metric, params string[] extraMatchers)
    {
        string[] matchers = [$"stack=\"{Stack}\"", $"deployment=\"{Plan.Deployment}\"", .. extraMatchers.Where(each => each.Length > 0)];
        return metric + "{" + string.Join(',', matchers) + "}";
    }
}
