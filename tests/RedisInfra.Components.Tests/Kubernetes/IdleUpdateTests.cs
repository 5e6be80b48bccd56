using System.Text.Json.Nodes;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>What makes an update without a change idle, and what the preview says of one with a change.</summary>
public sealed class IdleUpdateTests
{
    private static readonly SentinelTopology s_topology = new() { Replicas = 2, Sentinels = 3 };
    private static readonly KubernetesPlatform s_platform = new() { PrimaryService = new() { Enabled = true } };

    // The provider sends these kinds as they are, and the API server drops what is empty.
    [Fact]
    public async Task No_secret_and_no_custom_resource_has_an_empty_value()
    {
        var settings = KubernetesGraph.Monitored with { Tls = new() { Enabled = true, Issuer = TlsIssuer.CertManager, Source = "issuer" } };
        var deployed = await KubernetesGraph.Of("sentinel 2 3", settings, new() { Scrape = ScrapeBy.PodMonitor });

        string[] kinds = ["Secret", "Certificate", "PodMonitor", "PrometheusRule"];
        Assert.All(kinds, kind => Assert.NotEmpty(KubernetesGraph.Manifests(deployed, kind)));
        Assert.Empty(kinds.SelectMany(kind => KubernetesGraph.Manifests(deployed, kind)).SelectMany(EmptyValuesIn));
    }

    [Fact]
    public void Unchanged_settings_restart_nothing() => Assert.Empty(Preview(s_platform, new()));

    [Fact]
    public void A_new_memory_limit_restarts_only_the_data_nodes() => Assert.Equal(
        ["nodes: cache-node-2, cache-node-1, cache-node-0 restart one at a time in each StatefulSet", "clients: see 1 switchover"],
        Preview(s_platform, new() { Memory = new() { Limit = MemorySize.Mebibytes(900) } }));

    [Fact]
    public void A_patch_restarts_the_pods_of_its_role()
    {
        KubernetesPlatform Patched(PatchRole role) => s_platform with { Patches = [new() { Role = role, Patch = "spec: { runtimeClassName: gvisor }" }] };

        MessageAssert.Contains("nodes: cache-sentinel-0 ... restart", Preview(Patched(PatchRole.Sentinel), new())[0]);
        Assert.Equal("clients: are not affected", Preview(Patched(PatchRole.Sentinel), new())[1]);
        MessageAssert.Contains("proxies: restart ... reconnect", Assert.Single(Preview(Patched(PatchRole.Proxy), new())));
    }

    [Fact]
    public void With_onDelete_the_restarts_are_pending()
    {
        var onDelete = s_platform with { UpdateStrategy = UpdateStrategy.OnDelete };

        var facts = Preview(onDelete, new() { Memory = new() { Limit = MemorySize.Mebibytes(900) } }, before: onDelete);

        MessageAssert.Contains("restart pending: cache-node-2 ... `redisinfra restart`", string.Join('\n', facts));
        Assert.Contains("clients: are not affected", facts);
    }

    [Fact]
    public void Only_a_change_that_ends_the_archives_chain_announces_a_gap()
    {
        var previous = Describe(s_platform, new()).ToSpec() with { IsArchived = true };
        var restarts = previous.DataNodes.Select(node => new NodeOperation(node.Name, NodeOperationKind.Replace));
        bool HasGap(DeploymentSpec next) =>
            ChangeImpactText.Facts(new ChangeImpactAnalyzer(previous, next, []).Analyze(restarts)).Any(fact => fact.Name == "archive");

        var resharded = previous with { Shape = previous.Shape with { Primaries = 4 } };
        Assert.True(HasGap(resharded));
        Assert.True(HasGap(previous with { Tls = !previous.Tls }));
        Assert.False(HasGap(previous));
        Assert.False(HasGap(resharded with { IsArchived = false }));
    }

    private static List<string> Preview(KubernetesPlatform platform, RedisSettings settings, KubernetesPlatform? before = null)
    {
        var (previous, next) = (Describe(before ?? s_platform, new()).ToSpec(), Describe(platform, settings));
        var operations = NodeOperationPredictor.Predict(previous, next.ToSpec(), startsEmpty: false);
        var impact = new ChangeImpactAnalyzer(previous, next.ToSpec(), []) { Rules = next.Rules }.Analyze(operations);
        return [.. ChangeImpactText.Facts(impact).Select(fact => $"{fact.Name}: {fact.Fact}")];
    }

    private static PlannedDeployment Describe(KubernetesPlatform platform, RedisSettings settings) =>
        Planned.Of("cache", s_topology, platform, settings).Describe();

    private static IEnumerable<string> EmptyValuesIn(JsonNode? node) => node switch
    {
        JsonObject { Count: > 0 } map => map.SelectMany(member => EmptyValuesIn(member.Value)),
        JsonArray { Count: > 0 } list => list.SelectMany(EmptyValuesIn),
        JsonValue => [],
        _ => [node?.GetPath() ?? "null"],
    };
}
