using System.Text.Json.Nodes;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>A deployment that has every kind of pod.</summary>
internal static class AllPods
{
    public static KubernetesPlatform Platform => new() { PrimaryService = new() { Enabled = true }, VerificationImage = "verifier:1" };

    public static RedisSettings Settings => Monitored with
    {
        Tls = new() { Enabled = true },
        Auth = new() { Users = new AuthSettings().Users.Entries.Add("shop", new() { Keys = ["shop:*"] }) },
        Backup = new() { To = new() { Pvc = "backups" }, Schedule = "0 3 * * *" },
    };

    public static Task<Deployed> DeployAsync(KubernetesPlatform platform, RedisSettings? settings = null) => Of("sentinel 2 3", settings ?? Settings, platform);

    /// <summary>Returns the pod templates by their component label.</summary>
    public static Dictionary<string, JsonNode> TemplatesOf(Deployed deployed) => Manifests(deployed)
        .Select(manifest => (manifest["spec"]?["jobTemplate"] ?? manifest)["spec"]?["template"])
        .OfType<JsonNode>()
        .DistinctBy(template => template.ToJsonString()) // the first backup's Job has the CronJob's template
        .ToDictionary(template => (string)template["metadata"]!["labels"]!["app.kubernetes.io/component"]!);

    /// <summary>Returns the items of a list in a pod's <c>spec</c>, or in a container.</summary>
    public static List<JsonNode> List(this JsonNode parent, string name) => [.. (parent["spec"] ?? parent)[name]?.AsArray().OfType<JsonNode>() ?? []];

    public static JsonNode Named(this JsonNode parent, string list, string name) => parent.List(list).Single(item => (string?)item["name"] == name);
}
