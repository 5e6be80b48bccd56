using System.Text.Json.Nodes;

namespace RedisInfra.Docker.Tests;

/// <summary>A stack's Prometheus as a container.</summary>
public sealed class DockerPrometheusTests
{
    private const string Image = "redisinfra-test/prometheus:2.42";
    private const string Exporter = "redisinfra-test/exporter:latest";

    [Fact, Runs(Tier.Thorough, Needs.Docker, Image, Exporter)]
    public async Task Prometheus_scrapes_each_deployment_keeps_its_history_and_releases_removed_networks()
    {
        await using var stack = new DockerStack();
        var project = stack.Project;
        project.WriteStack(StackFile(stack.Reservation, $"catalog: {{ topology: {CacheStack.Replication}, platform: {{ subnet: {stack.Reservation.Subnet(1)} }} }}"));
        await project.Up();
        await UntilAllAreScraped(stack.Reservation);
        var started = stack.StartedAt("prometheus");
        await project.Succeeds("up", "--skip-drills", "-c", "redisinfra:deployments.cache.monitoring.alerts.enabled=false");
        Assert.Equal(started, stack.StartedAt("prometheus"));

        await project.Succeeds("up", "--skip-drills", "-c", $"redisinfra:deployments.cache.platform.subnet={stack.Reservation.Range}");
        await UntilAllAreScraped(stack.Reservation);

        project.WriteStack(StackFile(stack.Reservation, ""));
        await project.Up();
        Assert.Null(DockerDaemon.Try("network", "inspect", $"{stack.Name}-catalog"));
        Assert.Contains("catalog-node-0", await NodesOf(stack.Reservation, "last_over_time(up[10m])"), StringComparison.Ordinal);
    }

    private static string StackFile(Reservation reservation, string another) => $$"""
        config:
          redisinfra:defaults:
            platform: { kind: docker, image: "{{TestImage.Name}}", exporterImage: "{{Exporter}}", prometheusImage: "{{Image}}" }
            monitoring: { enabled: true, prometheus: { enabled: true, port: {{reservation.Port(0)}} } }
          redisinfra:deployments:
            cache: { topology: { kind: standalone }, platform: { subnet: {{reservation.Subnet(0)}} } }
            {{another}}
        """;

    // Only samples from now on count, because Prometheus keeps earlier ones across a restart.
    private static Task UntilAllAreScraped(Reservation reservation)
    {
        var query = FormattableString.Invariant($"up == 1 and timestamp(up) >= {TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()}");
        return Poll.UntilAsync(90, () => NodesOf(reservation, query), nodes => nodes == "cache-node-0 catalog-node-0 catalog-node-1");
    }

    /// <summary>The sorted names of the nodes in a query's result.</summary>
    private static async Task<string> NodesOf(Reservation reservation, string query)
    {
        using var client = new HttpClient();
        var url = FormattableString.Invariant($"http://127.0.0.1:{reservation.Port(0)}/api/v1/query?query={Uri.EscapeDataString(query)}");
        var answer = await client.GetStringAsync(url);
        var series = JsonNode.Parse(answer)!["data"]!["result"]!.AsArray();
        return string.Join(' ', series.Select(s => (string?)s!["metric"]!["node"]).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));
    }
}
