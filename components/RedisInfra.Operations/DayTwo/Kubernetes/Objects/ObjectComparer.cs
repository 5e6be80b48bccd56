using System.Text.Json.Nodes;
using k8s.Models;

namespace RedisInfra.Operations;

/// <summary>Compares manifests with the live objects. The objects' <c>managedFields</c> tell an edit in the cluster from an edit of the stack file.</summary>
internal static class ObjectComparer
{
    private const int LongestShownValue = 100;

    /// <summary>Compares a deployment's lasting objects. Jobs are left out, because their names are not part of the settings.</summary>
    public static async Task<IReadOnlyList<ObjectDifference>> CompareAsync(
        KubernetesAccess access, IEnumerable<JsonObject> manifests, CancellationToken stop)
    {
        var objects = new LiveObjects(access);
        var compared = await Task.WhenAll(manifests.Where(manifest => LiveObjects.KindOf(manifest) != "Job")
            .Select(async manifest => Compare(manifest, await objects.FindAsync(manifest, stop))));
        return [.. compared.SelectMany(differences => differences)];
    }

    public static IEnumerable<ObjectDifference> Compare(JsonObject manifest, JsonObject? live)
    {
        var kind = LiveObjects.KindOf(manifest);
        var name = $"{kind} {LiveObjects.NameOf(manifest)}";
        if (live is null)
            return [new(DifferenceCause.Missing, $"{name}: does not exist [object-missing]")];

        var editors = EditorsOf(live);

        // For a Secret or a PrometheusRule, the content is not compared, because it depends on secrets that the manifests lack.
        var parts = manifest.Where(part => kind is not ("Secret" or "PrometheusRule") || part.Key == "metadata");
        return parts.SelectMany(part => Walk(part.Key, part.Value, live[part.Key], Descend(editors, $"f:{part.Key}")))
            .Select(difference => difference with { Text = $"{name}: {difference.Text}" });
    }

    private static List<Editor> EditorsOf(JsonObject live)
    {
        var editors = new List<Editor>();
        foreach (var entry in live["metadata"]?["managedFields"] as JsonArray ?? [])
        {
            if (entry?["fieldsV1"] is not JsonObject { Count: > 0 } fields)
                continue;

            // Recognize the tool that deployed the object by its ownership of the managed-by label, which every object has.
            var isDeployer = fields["f:metadata"]?["f:labels"]?[$"f:{KubernetesLabels.ManagedBy}"] is not null;
            if (!isDeployer)
                editors.Add(new(entry["manager"]?.ToString() ?? "", fields));
        }

        return editors;
    }

    private static IEnumerable<ObjectDifference> Walk(string path, JsonNode? planned, JsonNode? live, List<Editor> editors) => (planned, live) switch
    {
        // Volumes grow through their claims, and the template keeps its first size.
        _ when path == "spec.volumeClaimTemplates" => [],
        (_, null) => IsEmpty(planned) ? [] : [new(DifferenceCause.Missing, $"{path} is not set [object-changed]")],
        (JsonObject map, JsonObject found) => WalkObject(path, map, found, editors),
        (JsonArray list, JsonArray found) => WalkList(path, list, found, editors),
        _ when IsSame(path, $"{planned}", $"{live}") => [],
        _ => [Difference(Describe(path, $"{planned}", $"{live}"), editors, DifferenceCause.NotApplied)],
    };

    private static IEnumerable<ObjectDifference> WalkObject(string path, JsonObject planned, JsonObject live, List<Editor> editors) => planned
        .SelectMany(field => Walk($"{path}.{field.Key}", field.Value, live[field.Key], Descend(editors, $"f:{field.Key}")))
        .Concat(Additions(path, planned, live, editors));

    private static IEnumerable<ObjectDifference> WalkList(string path, JsonArray planned, JsonArray live, List<Editor> editors)
    {
        if (planned.Count != live.Count)
        {
            var cause = live.Count < planned.Count ? DifferenceCause.Missing : DifferenceCause.NotApplied;
            return [Difference(FormattableString.Invariant($"{path} has {live.Count} entries, planned {planned.Count}"), editors, cause)];
        }

        return planned.SelectMany((item, index) =>
            Walk(FormattableString.Invariant($"{path}[{index}]"), item, live[index], DescendTo(editors, live[index])));
    }

    // Controllers and `kubectl rollout restart` add metadata, which changes no behaviour.
    private static IEnumerable<ObjectDifference> Additions(string path, JsonObject planned, JsonObject live, List<Editor> editors) =>
        from field in live
        where !planned.ContainsKey(field.Key) && !path.Contains("metadata", StringComparison.Ordinal)
        let owners = Descend(editors, $"f:{field.Key}")
        where owners.Count > 0
        select Difference($"{path}.{field.Key} was added", owners, DifferenceCause.Edited);

    private static ObjectDifference Difference(string text, List<Editor> editors, DifferenceCause otherwise) => editors is [var editor, ..]
        ? new(DifferenceCause.Edited, $"{text}, by {editor.Name} [object-changed]")
        : new(otherwise, $"{text} [object-changed]");

    /// <summary>Returns the editors that own something in one field, with what they own there.</summary>
    private static List<Editor> Descend(List<Editor> editors, string key)
    {
        var owners = new List<Editor>();
        foreach (var editor in editors)
        {
            if (editor.OwnsWholeValue)
                owners.Add(editor);
            else if (editor.Fields[key] is JsonObject fields)
                owners.Add(editor with { Fields = fields });
        }

        return owners;
    }

    /// <summary>Returns the editors that own something in one item of a list, with what they own there.</summary>
    private static List<Editor> DescendTo(List<Editor> editors, JsonNode? item)
    {
        var owners = editors.FindAll(editor => editor.OwnsWholeValue);
        foreach (var editor in editors)
        {
            foreach (var entry in editor.Fields.Where(owned => Identifies(owned.Key, item)))
                owners.Add(editor with { Fields = entry.Value!.AsObject() });
        }

        return owners;
    }

    // A list item's key is `k:` and the JSON of the fields that identify it.
    private static bool Identifies(string key, JsonNode? item) =>
        key.StartsWith("k:", StringComparison.Ordinal) && JsonNode.Parse(key[2..])!.AsObject().All(id => $"{id.Value}" == $"{item?[id.Key]}");

    // The API server omits empty values, false and 0.
    private static bool IsEmpty(JsonNode? value) => value switch
    {
        JsonObject map => map.All(field => IsEmpty(field.Value)),
        JsonArray list => list.Count == 0,
        _ => $"{value}" is "" or "false" or "0",
    };

    // The API server writes a quantity in its shortest form, such as 1Gi for 1024Mi.
    private static bool IsSame(string path, string planned, string live)
    {
        if (planned == live)
            return true;
        var isQuantity = path.Contains(".resources.", StringComparison.Ordinal) || path.EndsWith(".sizeLimit", StringComparison.Ordinal);
        return isQuantity && new ResourceQuantity(planned).ToDecimal() == new ResourceQuantity(live).ToDecimal();
    }

    // A file's content is not printed, because it is long and a directive in it may be a secret.
    private static string Describe(string path, string planned, string live) =>
        path.StartsWith("data.", StringComparison.Ordinal) || planned.Length + live.Length > 2 * LongestShownValue
            ? $"{path} differs"
            : $"{path} is {live}, planned {planned}";

    /// <summary>A tool other than the one that deployed the object, and the fields that it owns below the current path.</summary>
    private sealed record Editor(string Name, JsonObject Fields)
    {
        // In managedFields, an empty set stands for a whole value, including everything in it.
        public bool OwnsWholeValue => Fields.Count == 0;
    }
}
