using System.Collections.Immutable;
using RedisInfra.Components.Azure;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.Azure.AzureSamples;

namespace RedisInfra.Components.Tests.Azure;

/// <summary>The Azure Monitor alerts of both Azure services, and the metrics that they watch.</summary>
public sealed class AzureAlertTests
{
    [Fact]
    public void A_metric_of_the_other_service_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => new AzureMetric(AzureMetric.ManagedRedis, "errors"));
        Assert.Throws<ArgumentOutOfRangeException>(() => new AzureMetric(AzureMetric.Cache, "geoReplicationHealthy"));
        Assert.Equal("errors", new AzureMetric(AzureMetric.Cache, "errors").Name);
    }

    [Theory]
    [InlineData(true, AzureMetric.ManagedRedis)]
    [InlineData(false, AzureMetric.Cache)]
    public async Task Every_alert_is_on_a_metric_of_its_service(bool managed, string type)
    {
        var alerts = await AlertsAsync(managed);
        Assert.True(alerts.Count >= 4);
        Assert.All(alerts, alert => Assert.Contains(Assert.IsType<string>(Criterion(alert)["metricName"]), AzureMetric.All[type]));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_geo_replication_alert_fires_after_an_unhealthy_hour(bool managed)
    {
        var alert = Assert.Single(await AlertsAsync(managed), a => a["ruleName"].ToString()!.EndsWith("-replication", StringComparison.Ordinal));
        Assert.Equal("PT1H", alert["windowSize"]);
        Assert.Equal("Maximum", Criterion(alert)["timeAggregation"]);
        Assert.Equal("LessThan", Criterion(alert)["operator"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task No_alert_averages_over_the_shards(bool managed)
    {
        var criteria = (await AlertsAsync(managed)).Select(Criterion).ToList();

        Assert.Equal("Maximum", criteria.Single(criterion => criterion["name"] is "load")["timeAggregation"]);
        Assert.All(criteria.Where(criterion => criterion["timeAggregation"] is not "Maximum"), criterion => Assert.Contains("dimensions", criterion.Keys));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Azure_alerts_use_the_common_alert_settings(bool managed)
    {
        var alerts = new AlertSettings
        {
            Off = ["RedisMemoryFull"],
            Thresholds = new AlertSettings().Thresholds.Entries.Add("RedisMemoryHigh", 70).Add("RedisCommandsSlow", 20),
        };
        var thresholds = (await AlertsAsync(managed, alerts))
            .ToDictionary(a => a["ruleName"].ToString()!.Split('-')[^1], a => (double)Criterion(a)["threshold"], StringComparer.Ordinal);
        Assert.Equal(70, thresholds["memory"]);
        Assert.Equal(20_000, thresholds["latency"]);
        Assert.DoesNotContain("full", thresholds.Keys);
        Assert.Empty(await AlertsAsync(managed, new() { Enabled = false }));
    }

    [Theory]
    [InlineData(EvictionPolicy.VolatileLru, null, "memory memory-full")]
    [InlineData(EvictionPolicy.AllKeysLru, null, "")]
    [InlineData(EvictionPolicy.AllKeysLru, "RedisMemoryHigh", "memory")]
    public async Task Memory_alerts_are_left_out_only_if_any_key_can_be_evicted_and_no_threshold_is_set(
        EvictionPolicy policy, string? withThreshold, string expected)
    {
        var settings = withThreshold is null ? null : new AlertSettings { Thresholds = new AlertSettings().Thresholds.Entries.Add(withThreshold, 70) };
        var names = (await AlertsAsync(managed: true, settings, policy)).Select(alert => (string)Criterion(alert)["name"]);
        var ofMemory = names.Where(name => name.StartsWith("memory", StringComparison.Ordinal)).Order(StringComparer.Ordinal);
        Assert.Equal(expected, string.Join(' ', ofMemory));
    }

    private static async Task<List<ImmutableDictionary<string, object>>> AlertsAsync(
        bool managed, AlertSettings? alerts = null, EvictionPolicy policy = EvictionPolicy.NoEviction)
    {
        AzurePlatform platform = managed
            ? Managed with { Geo = new() { Group = "orders", Members = [OtherDatabase] } }
            : Cache with { Geo = new() { Secondary = OtherCache, Location = "northeurope", Sku = "Premium_P1" } };
        var deployed = await AzureDeployed.Of(
            Replicated,
            WithoutPersistence with
            {
                Memory = WithoutPersistence.Memory with { Policy = policy },
                Monitoring = new() { Enabled = true, Alerts = alerts ?? new() },
            },
            platform);
        return [.. deployed.Mocks.OfType("monitor:MetricAlert").Select(r => r.Inputs)];
    }

    private static IReadOnlyDictionary<string, object> Criterion(ImmutableDictionary<string, object> alert) =>
        Assert.IsAssignableFrom<IReadOnlyDictionary<string, object>>(Assert.Single(Assert.IsAssignableFrom<IEnumerable<object>>(
            Assert.IsAssignableFrom<IReadOnlyDictionary<string, object>>(alert["criteria"])["allOf"])));
}
