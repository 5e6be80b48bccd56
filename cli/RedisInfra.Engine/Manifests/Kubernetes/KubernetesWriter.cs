using System.Globalization;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;

namespace RedisInfra.Engine.Manifests;

/// <summary>Renders manifests for <c>kubectl apply -f DIR</c>: one file per resource, numbered in dependency order.</summary>
internal sealed class KubernetesWriter : PackageWriter
{
    /// <summary>The first line of each file, which marks it as rendered by redisinfra.</summary>
    public const string Header = "# Rendered by redisinfra: change the stack, not this file.\n";

    private const string PulumiPrefix = "pulumi.com/";

    public override string Package => "kubernetes";

    public override OperationResult PredictResult(RecordedResource resource)
    {
        var outputs = (JsonObject)resource.Inputs.DeepClone();
        var ns = Metadata(outputs, "namespace");
        var name = Metadata(outputs, "name") ?? resource.Key.Name;
        return new(ns is null ? name : $"{ns}/{name}", outputs);
    }

    public override RenderResult Write(IReadOnlyCollection<RecordedResource> resources, bool withSecrets)
    {
        var manifests = resources.Where(r => r.Inputs["kind"] is not null)
            .Select(ToManifest)
            .OrderBy(manifest => ManifestOrder.Of(KindOf(manifest)))
            .ThenBy(manifest => Metadata(manifest, "namespace"), StringComparer.Ordinal)
            .ThenBy(KindOf, StringComparer.Ordinal)
            .ThenBy(manifest => Metadata(manifest, "name"), StringComparer.Ordinal);

        var files = new List<RenderedFile>();
        var notes = new List<string>();
        foreach (var manifest in manifests)
        {
            var ns = Metadata(manifest, "namespace");
            var name = Metadata(manifest, "name")!;
            var isSecret = KindOf(manifest) == "Secret";
            if (isSecret && !withSecrets)
            {
                notes.Add($"left out: Secret {name} in namespace {ns} with the keys {string.Join(", ", KeysOf(manifest))}: "
                    + "create it before you apply the manifests, or pass --with-secrets to render it");
            }
            else
            {
                files.Add(new RenderedFile(FileName(KindOf(manifest), ns, name), Header + YamlText.Of(manifest), isSecret));
            }
        }

        return new([.. files], [.. notes]);
    }

    /// <summary>Returns the manifests of the resources that are Kubernetes objects.</summary>
    public static IEnumerable<JsonObject> ManifestsOf(IEnumerable<RecordedResource> resources) =>
        resources.Where(r => r.Key.Type.StartsWith("kubernetes:", StringComparison.Ordinal) && r.Inputs["kind"] is not null).Select(ToManifest);

    public static string FileName(string kind, string? ns, string name) => string.Create(
        CultureInfo.InvariantCulture, $"{ManifestOrder.Of(kind):00}-{kind.ToLowerInvariant()}-{(ns is null ? "" : ns + "-")}{name}.yaml");

    private static string KindOf(JsonObject manifest) => (string)manifest["kind"]!;

    private static IEnumerable<string> KeysOf(JsonObject secret)
    {
        var data = secret["data"] as JsonObject ?? [];
        var stringData = secret["stringData"] as JsonObject ?? [];
        return data.Concat(stringData).Select(entry => entry.Key).Order(StringComparer.Ordinal);
    }

    /// <summary>Copies a resource's inputs for <c>kubectl</c>: with a name, without Pulumi's annotations, and with typed claim templates.</summary>
    private static JsonObject ToManifest(RecordedResource resource)
    {
        var manifest = (JsonObject)resource.Inputs.DeepClone();
        if (manifest["metadata"] is not JsonObject metadata)
            manifest["metadata"] = metadata = [];
        metadata.TryAdd("name", resource.Key.Name);
        if (metadata["annotations"] is JsonObject annotations)
        {
            foreach (var key in annotations.Select(a => a.Key).Where(k => k.StartsWith(PulumiPrefix, StringComparison.Ordinal)).ToList())
                annotations.Remove(key);
            if (annotations.Count == 0)
                metadata.Remove("annotations");
        }

        // The API server adds these fields, so GitOps tools would report a difference for ever. The program leaves them out, because Pulumi's provider
        // replaces a StatefulSet if its claim template changes in any way.
        foreach (var claim in manifest["spec"]?["volumeClaimTemplates"] as JsonArray ?? [])
        {
            claim!["apiVersion"] = "v1";
            claim["kind"] = "PersistentVolumeClaim";
        }

        return manifest;
    }

    private static string? Metadata(JsonObject manifest, string key) => (string?)(manifest["metadata"] as JsonObject)?[key];
}
