using System.Text.Json.Nodes;

namespace RedisInfra.Docker.Tests;

/// <summary>A stack's Prometheus as a container.</summary>
[Collection("real servers")]
public sealed class DockerPrometheusTests
{
    private const string Image = "redisinfra-test/prometheus:2.42";
    private const string Server = "watched-prometheus";

    [DockerFact(Image)]
    public async Task It_reaches_each_deployments_exporter_keeps_what_it_knows_and_lets_networks_go()
    {
        await using var checkout = new Checkout(With("catalog: { topology: { kind: replication, replicas: 1 } }"), "watched");
        await checkout.Up();
        // An exporter that isn't reached has no series but this one.
        await Eventually.TrueAsync(() => Names("up == 1").SetEquals(["cache-node-0", "catalog-node-0", "catalog-node-1"]));
        var started = StartedAt();
        await checkout.Succeeds("up", "--skip-drills", "-c", "redisinfra:deployments.cache.monitoring.alerts.enabled=false");
        Assert.Equal(started, StartedAt());

        const string Elsewhere = "redisinfra:deployments.cache.platform.subnet=10.64.0.0/10";
        await checkout.Succeeds("up", "--skip-drills", "-c", Elsewhere);
        await Eventually.TrueAsync(() => Names("up == 1").SetEquals(["cache-node-0", "catalog-node-0", "catalog-node-1"]));

        checkout.WriteStack(With(""));
        await checkout.Up();
        Assert.Null(Engine.Try("network", "inspect", "watched-catalog"));
        Assert.Contains("catalog-node-0", Names("last_over_time(up[10m])"));
    }

    private static string With(string another) => $$"""
        config:
          redisinfra:defaults:
            platform: { kind: docker, image: "{{TestImage.Name}}", exporterImage: "redisinfra-test/exporter:latest", prometheusImage: "{{Image}}" }
            monitoring: { enabled: true, prometheus: { enabled: true, port: 12803 } }
          redisinfra:deployments:
            cache: { topology: { kind: standalone } }
            {{another}}
        """;

    private static string StartedAt() => Engine.Do("inspect", "--format", "{{.State.StartedAt}}", Server);

    private static HashSet<string> Names(string query) => [.. JsonNode.Parse(Engine.Do(
        "exec", Server, "promtool", "query", "instant", "--format=json", "http://127.0.0.1:9090", query))!.AsArray().Select(s => (string)s!["metric"]!["node"]!)];
}
