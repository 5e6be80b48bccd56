using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The StatefulSet properties that the change rules compare. They come from a cluster, from rendered manifests or from a plan.</summary>
/// <param name="Shard">Null outside a Redis Cluster.</param>
internal sealed record StatefulSetFacts(string Name, string Namespace, string ClusterDomain, NodeKind Kind, int? Shard, int Replicas)
{
    /// <summary>The name of the volume, and of the claim template, that holds a node's data.</summary>
    public const string DataVolume = "data";

    /// <summary>Marks a removed shard that runs only until its slots have moved.</summary>
    public const string DrainingAnnotation = "redisinfra.io/draining";

    /// <summary>Marks a StatefulSet that Pulumi's state no longer protects. A program cannot read that state.</summary>
    public const string UnprotectedAnnotation = "redisinfra.io/unprotected";

    /// <summary>The size of the volumes, on a rendered StatefulSet whose claim template has to keep a smaller size.</summary>
    public const string SizeAnnotation = "redisinfra.io/storage-size";

    /// <summary>Updates leave this field alone. Volumes grow through their claims.</summary>
    public const string ClaimTemplatesPath = "spec.volumeClaimTemplates";

    public const int DefaultHistoryLimit = 5;

    public int? HistoryLimit { get; init; }

    /// <summary>The server's image. Null in the facts of a plan.</summary>
    public string? Image { get; init; }

    /// <summary>The size in the claim template. Null with an existing claim.</summary>
    public MemorySize? TemplateSize { get; init; }

    /// <summary>The size that the settings last asked for. Null with an existing claim.</summary>
    public MemorySize? Size { get; init; }

    public string? StorageClass { get; init; }

    public string? ExistingClaim { get; init; }

    /// <summary>Whether the pods have an <c>emptyDir</c> instead of a claim.</summary>
    public bool IsEphemeral { get; init; }

    public bool IsDraining { get; init; }

    /// <summary>Whether every pod reports that a wrong cluster domain has kept it from ever starting its server.</summary>
    public bool HasNeverStarted { get; init; }

    public bool IsUnprotected { get; init; }

    public IEnumerable<string> ClaimNames =>
        Enumerable.Range(0, IsEphemeral ? 0 : Replicas).Select(pod => string.Create(CultureInfo.InvariantCulture, $"{DataVolume}-{Name}-{pod}"));

    /// <summary>Returns the StatefulSets that run these nodes, without their storage. A node's host is <c>POD.SERVICE.NAMESPACE.svc.DOMAIN</c>.</summary>
    public static ImmutableArray<StatefulSetFacts> Of(DeploymentSpec spec) =>
    [
        .. from pods in spec.Nodes.GroupBy(node => node.Name[..node.Name.LastIndexOf('-')], StringComparer.Ordinal)
           let first = pods.First()
           let labels = first.Host.Split('.', 5)
           select new StatefulSetFacts(pods.Key, labels[2], labels[4], first.Kind, first.Shard, pods.Count()),
    ];

    /// <summary>Reads a manifest that redisinfra wrote, or the API server's copy of it.</summary>
    public static StatefulSetFacts Of(JsonNode manifest)
    {
        var metadata = manifest["metadata"]!;
        var annotations = metadata["annotations"];
        var spec = manifest["spec"]!;
        var selector = spec["selector"]?["matchLabels"];
        var pod = spec["template"]?["spec"];
        var server = Named(pod?["containers"], "redis", "sentinel");
        var serviceHost = Named(server?["env"], "POD_DOMAIN")?["value"]?.ToString();
        var template = ClaimTemplateOf(manifest);
        var templateSize = StorageQuantity.Parse(template?["resources"]?["requests"]?["storage"]);
        return new(
            (string)metadata["name"]!,
            (string)metadata["namespace"]!,
            serviceHost?.Split('.', 4).ElementAtOrDefault(3) ?? "",
            (string?)selector?[KubernetesLabels.Component] == WireName.Of(NodeKind.Sentinel) ? NodeKind.Sentinel : NodeKind.Data,
            Number(selector?[KubernetesLabels.Shard]),
            Number(spec["replicas"]) ?? 1)
        {
            HistoryLimit = Number(spec["revisionHistoryLimit"]),
            Image = server?["image"]?.ToString(),
            TemplateSize = templateSize,
            Size = MemorySize.TryParse($"{annotations?[SizeAnnotation]}", out var grown) ? grown : templateSize,
            StorageClass = template?["storageClassName"]?.ToString(),
            ExistingClaim = Named(pod?["volumes"], DataVolume)?["persistentVolumeClaim"]?["claimName"]?.ToString(),
            IsEphemeral = Named(pod?["volumes"], DataVolume)?["emptyDir"] is not null,
            IsDraining = annotations?[DrainingAnnotation]?.ToString() == "true",
            IsUnprotected = annotations?[UnprotectedAnnotation]?.ToString() == "true",
        };
    }

    /// <summary>Returns the specification in a manifest's claim template, or null if it has none.</summary>
    public static JsonNode? ClaimTemplateOf(JsonNode manifest) => (manifest["spec"]?["volumeClaimTemplates"] as JsonArray)?.FirstOrDefault()?["spec"];

    private static JsonNode? Named(JsonNode? list, params string[] names) =>
        (list as JsonArray)?.FirstOrDefault(item => names.Contains(item?["name"]?.ToString(), StringComparer.Ordinal));

    private static int? Number(JsonNode? value) => int.TryParse(value?.ToString(), CultureInfo.InvariantCulture, out var number) ? number : null;
}
