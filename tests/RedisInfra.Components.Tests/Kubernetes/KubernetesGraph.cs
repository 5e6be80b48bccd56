using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>Runs a Kubernetes deployment against mocks, and returns its resources as manifests.</summary>
internal static class KubernetesGraph
{
    public static RedisSettings Monitored { get; } = new() { Monitoring = new() { Enabled = true } };

    /// <summary>The setting for a deployment without proxies.</summary>
    public static PrimaryServiceSettings NoPrimaryService { get; } = new() { Enabled = false };

    public static ImmutableSortedDictionary<string, string> Text { get; } = ImmutableSortedDictionary<string, string>.Empty.Add("team", "shop");

    public static Task<Deployed> Of(
        string size, RedisSettings? settings = null, KubernetesPlatform? platform = null, string? password = null, string name = "orders")
    {
        var words = size.Split(' ');
        int Number(int at) => int.Parse(words[at], CultureInfo.InvariantCulture);
        RedisTopology topology = words[0] switch
        {
            "standalone" => new StandaloneTopology(),
            "replication" => new ReplicationTopology { Replicas = Number(1) },
            "sentinel" => new SentinelTopology { Replicas = Number(1), Sentinels = Number(2) },
            _ => new ClusterTopology { Shards = Number(1), ReplicasPerShard = Number(2) },
        };
        return Deployed.Of(topology, settings ?? Monitored, password: password, platform: platform ?? new KubernetesPlatform(), name: name);
    }

    public static IEnumerable<JsonNode> Manifests(Deployed deployed, string? kind = null) =>
        from resource in deployed.Mocks.Resources
        where resource.Type!.StartsWith("kubernetes:", StringComparison.Ordinal)
        let manifest = AutoNamed(JsonSerializer.SerializeToNode(resource.Inputs)!, resource.Name!)
        where kind is null || (string?)manifest["kind"] == kind
        orderby resource.Name
        select manifest;

    public static IEnumerable<JsonNode> PodOwners(Deployed deployed) => Manifests(deployed, "StatefulSet").Concat(Manifests(deployed, "Job"));

    /// <summary>The value whose change replaces a Job.</summary>
    public static string RevisionOf(JsonNode job) => (string)job["spec"]!["template"]!["metadata"]!["annotations"]!["redisinfra.io/revision"]!;

    public static IEnumerable<string> Matching(IEnumerable<(string Owner, JsonNode Labels)> pods, JsonNode selector) =>
        from pod in pods
        where selector.AsObject().All(s => (string?)pod.Labels[s.Key] == (string?)s.Value)
        select pod.Owner;

    /// <summary>Gives an unnamed object a name of the form that the provider generates.</summary>
    private static JsonNode AutoNamed(JsonNode manifest, string resource)
    {
        manifest["metadata"]?.AsObject().TryAdd("name", $"{resource}-0123abcd");
        return manifest;
    }
}
