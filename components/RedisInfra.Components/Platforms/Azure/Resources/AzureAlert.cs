using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace RedisInfra.Components.Azure;

/// <summary>An alert on one of a service's metrics.</summary>
/// <param name="Name">The suffix of the alert's resource name.</param>
/// <param name="Metric">The metric that is evaluated.</param>
/// <param name="Aggregation">How the metric is aggregated over each window.</param>
/// <param name="Operator">The comparison with the threshold that fires the alert.</param>
/// <param name="Threshold">In the metric's unit.</param>
/// <param name="Severity">From 1 (error) to 3 (informational).</param>
/// <param name="Meaning">The alert's description, which says what is wrong and what to do.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct AzureAlert(
    string Name, AzureMetric Metric, string Aggregation, string Operator, double Threshold, int Severity, string Meaning)
{
    /// <summary>The evaluation window, as an ISO 8601 duration.</summary>
    public string Window { get; init; } = "PT5M";

    /// <summary>The rule in <see cref="Topology.AlertRules"/> that this alert implements on Azure. Null if self-hosted nodes have no such rule.</summary>
    public string? Rule { get; init; }

    /// <summary>The factor that converts the rule's threshold into the metric's unit. Default 1.</summary>
    public double Scale { get; init; } = 1;

    /// <summary>The dimension whose values are evaluated separately. An average needs one, or it hides a single bad shard among the others.</summary>
    public string? SplitBy { get; init; }

    /// <summary>The names of the alert rules for which the Azure services have a metric.</summary>
    public static ImmutableArray<string> Rules { get; } = [.. Common(AzureMetric.ManagedRedis, "", clients: 0).Select(a => a.Rule).OfType<string>()];

    /// <summary>Returns the alerts of a Managed Redis service.</summary>
    /// <param name="clients">The number of connections above which an alert fires.</param>
    /// <param name="geo">Whether there is replication to another region.</param>
    public static ImmutableArray<AzureAlert> OfManagedRedis(double clients, bool geo) =>
        [
            .. Common(AzureMetric.ManagedRedis, "", clients),
            .. geo ? [Geo(AzureMetric.ManagedRedis, "geoReplicationHealthy")] : Array.Empty<AzureAlert>(),
        ];

    /// <summary>Returns the alerts of a cache. They use the metrics with the prefix <c>all</c>, because the others do not cover every shard.</summary>
    /// <param name="clients">The number of connections above which an alert fires.</param>
    /// <param name="geo">Whether there is replication to another region.</param>
    public static ImmutableArray<AzureAlert> OfCache(double clients, bool geo) =>
    [
        .. Common(AzureMetric.Cache, "all", clients),
        new("errors", new(AzureMetric.Cache, "errors"), "Maximum", "GreaterThan", Threshold: 0, Severity: 3,
            "The service reports errors. Split the errors metric by type to find the cause."),
        .. geo ? [Geo(AzureMetric.Cache, "GeoReplicationHealthy")] : Array.Empty<AzureAlert>(),
    ];

    private static IEnumerable<AzureAlert> Common(string type, string prefix, double clients) =>
    [
        new("memory", new(type, $"{prefix}usedmemorypercentage"), "Maximum", "GreaterThan", Threshold: 80, Severity: 2,
            "Memory use is high. Scale up, or let more keys expire.") { Rule = "RedisMemoryHigh" },
        new("memory-full", new(type, $"{prefix}usedmemorypercentage"), "Maximum", "GreaterThan", Threshold: 90, Severity: 1,
            "Memory is almost full, and writes fail once it is. Scale up, or let more keys expire.") { Rule = "RedisMemoryFull" },
        new("latency", new(type, "cacheLatency"), "Average", "GreaterThan", Threshold: 100_000, Severity: 2,
            "Slow commands are delaying all clients. Look for large values and long-running scripts.")
        {
            Rule = "RedisCommandsSlow",
            Scale = 1000,
            SplitBy = type == AzureMetric.Cache ? "ShardId" : "InstanceId",
        },
        new("load", new(type, $"{prefix}serverLoad"), "Maximum", "GreaterThan", Threshold: 80, Severity: 2,
            "Server load is high on at least one shard. Look for hot keys, then scale up or add shards.") { Rule = "RedisMainThreadSaturated" },
        new("clients", new(type, $"{prefix}connectedclients"), "Maximum", "GreaterThan", Threshold: clients, Severity: 2,
            "Connections are near the limit. Reuse connections, or scale up.") { Rule = "RedisClientsMany" },
    ];

    // Maintenance and scaling interrupt replication for a while, so Microsoft recommends alerting after an hour without a healthy minute (Learn,
    // azure/redis/how-to-active-geo-replication).
    private static AzureAlert Geo(string type, string metric) =>
        new("replication", new(type, metric), "Maximum", "LessThan", 1, 1, "Replication to the other region is broken.") { Window = "PT1H" };
}
