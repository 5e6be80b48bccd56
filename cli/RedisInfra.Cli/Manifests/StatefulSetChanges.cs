using System.Text.Json.Nodes;
using RedisInfra.Cli.Project;

namespace RedisInfra.Cli.Manifests;

/// <summary>
/// Changes of StatefulSets that a cluster refuses, or that would lose data, found by comparing with what was rendered into the
/// directory before.
/// </summary>
internal static class StatefulSetChanges
{
    private const string CopyIt = "create a new deployment under another name, and copy the data (`redisinfra import`)";

    /// <summary>What a StatefulSet can't change, in the words of the settings that change it.</summary>
    private static readonly (string Field, string Settings)[] s_fixed =
    [
        ("volumeClaimTemplates", "`platform.storage`: an update does not resize volumes. To resize them, expand the claims (kubectl edit pvc), delete "
            + "the StatefulSet with `kubectl delete --cascade=orphan`, and render into an empty directory. To change the class, deploy under another name"),
        ("serviceName", "the headless Service: create a new deployment under another name"),
        ("podManagementPolicy", "its pod management policy: create a new deployment under another name"),
        ("selector", "the labels of its pods: create a new deployment under another name"),
    ];

    public static IEnumerable<string> Refusals(string directory, IReadOnlyCollection<JsonObject> now) =>
        Before(directory).SelectMany(old => now.SingleOrDefault(n => Id(n) == Id(old)) is { } same ? [.. Changed(old, same), .. Deserted(old, same), .. Renamed(old, same)] : Emptied(old, now));

    /// <summary>
    /// Deployments that lose shards which own slots yet, and how many. A deployment that is given up goes whole.
    /// </summary>
    public static IEnumerable<KeyValuePair<string, int>> Undrained(string directory, IReadOnlyCollection<JsonObject> now) =>
        Before(directory).Where(old => Owns(old) && now.All(n => Id(n) != Id(old)) && now.Any(n => Instance(n) == Instance(old) && IsShard(n)))
            .CountBy(old => Instance(old)!, StringComparer.Ordinal);

    private static bool Owns(JsonObject old) =>
        IsShard(old) && (string?)old["metadata"]?["annotations"]?["redisinfra.io/draining"] != "true";

    /// <summary>A cluster has other StatefulSets than other topologies: they begin empty, beside those with the data.</summary>
    private static IEnumerable<string> Emptied(JsonObject old, IEnumerable<JsonObject> now) =>
        IsData(old) && now.Any(n => IsData(n) && Instance(n) == Instance(old) && IsShard(n) != IsShard(old))
            ? [$"StatefulSet {Name(old)}: holds the data, and the new topology would start empty: {CopyIt}"]
            : [];

    /// <summary>All pods would stop at once: the one that stays, if it doesn't lead, without what the leader took last.</summary>
    private static IEnumerable<string> Deserted(JsonObject old, JsonObject now) =>
        IsData(now) && !IsShard(now) && $"{now["spec"]?["replicas"]}" == "1" && $"{old["spec"]?["replicas"]}" != "1"
            ? [$"StatefulSet {Name(old)}: scaling to one pod would stop all pods at once, and the remaining pod may lack the latest writes: {CopyIt}"]
            : [];

    private static IEnumerable<string> Renamed(JsonObject old, JsonObject now) => Domain(old) != Domain(now)
        ? [$"StatefulSet {Name(old)}: can't change `platform.clusterDomain`, because the nodes store each other's DNS names: {CopyIt}. If it was never deployed, render into an empty directory"]
        : [];

    private static string? Domain(JsonObject set) =>
        (string?)set["spec"]?["template"]?["spec"]?["containers"]?[0]?["env"]?.AsArray().FirstOrDefault(v => (string?)v?["name"] == "POD_DOMAIN")?["value"];

    private static bool IsShard(JsonObject set) => Selects(set, "redisinfra.io/shard") is not null;

    private static bool IsData(JsonObject set) => Selects(set, "app.kubernetes.io/component") == "data";

    private static string? Selects(JsonObject set, string label) => (string?)set["spec"]?["selector"]?["matchLabels"]?[label];

    private static IEnumerable<JsonObject> Before(string directory) => Directory.Exists(directory)
        ? Directory.GetFiles(directory, "*-statefulset-*.yaml").Order(StringComparer.Ordinal).Select(YamlFile.Read)
        : [];

    private static IEnumerable<string> Changed(JsonObject old, JsonObject now) =>
        from field in s_fixed
        where !Same(old["spec"]?[field.Field], now["spec"]?[field.Field])
        select $"StatefulSet {Name(now)}: can't change {field.Settings}";

    // Files may write a number where a program gives a text.
    private static bool Same(JsonNode? left, JsonNode? right) => string.Equals(Sorted(left), Sorted(right), StringComparison.Ordinal);

    private static string Sorted(JsonNode? node) => node switch
    {
        JsonObject map => string.Concat(map.OrderBy(p => p.Key, StringComparer.Ordinal).Select(p => $"{p.Key}:({Sorted(p.Value)})")),
        JsonArray list => string.Concat(list.Select(i => $"[{Sorted(i)}]")),
        _ => node?.ToString() ?? "",
    };

    private static string Id(JsonObject manifest) => $"{manifest["metadata"]?["namespace"]}/{Name(manifest)}";

    private static string Name(JsonObject manifest) => (string)manifest["metadata"]!["name"]!;

    private static string? Instance(JsonObject manifest) => (string?)manifest["metadata"]?["labels"]?["app.kubernetes.io/instance"];
}
