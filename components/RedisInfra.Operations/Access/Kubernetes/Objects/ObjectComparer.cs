using System.Text.Json.Nodes;

namespace RedisInfra.Operations;

/// <summary>Compares manifests with the live objects. The objects' <c>managedFields</c> tell an edit in the cluster from an edit of the stack file.</summary>
internal static class ObjectComparer
{
    public const string MissingCode = "object-missing";

    /// <summary>Compares a deployment's lasting objects. Jobs are left out, because their names are not part of the settings.</summary>
    public static async Task<IReadOnlyList<ObjectDifference>> CompareAsync(
        KubernetesAccess access, IEnumerable<JsonObject> manifests, CancellationToken stop)
    {
        var objects = new LiveObjects(access);
        var compared = await Task.WhenAll(manifests.Where(manifest => LiveObjects.KindOf(manifest) != "Job")
            .Select(manifest => CompareAsync(objects.Beside(manifest), manifest, stop)));
        return [.. compared.SelectMany(differences => differences)];
    }

    public static IEnumerable<ObjectDifference> Compare(JsonObject manifest, JsonObject? live)
    {
        var kind = LiveObjects.KindOf(manifest);
        var name = Describe(manifest);
        if (live is null)
            return [Missing(manifest)];

        var editors = EditorsOf(live);

        // For a Secret or a PrometheusRule, the content is not compared, because it depends on secrets that the manifests lack.
        var parts = manifest.Where(part => kind is not ("Secret" or "PrometheusRule") || part.Key == "metadata");
        return parts.SelectMany(part => Walk(part.Key, part.Value, live[part.Key], Descend(editors, $"f:{part.Key}")))
            .Select(difference => difference with { Text = $"{name}: {difference.Text}" });
    }

    public static ObjectDifference Missing(JsonObject manifest) =>
        new(DifferenceCause.Missing, $"{Describe(manifest)}: does not exist [{MissingCode}]");

    private static string Describe(JsonObject manifest) => ConnectionSecretLayout.IsDelivered(manifest)
        ? $"{LiveObjects.Describe(manifest)} in namespace {LiveObjects.NamespaceOf(manifest)}"
        : LiveObjects.Describe(manifest);

    // Admission may have changed the live object. A dry run shows what it makes of the manifest.
    private static async Task<List<ObjectDifference>> CompareAsync(LiveObjects objects, JsonObject manifest, CancellationToken stop)
    {
        var live = await objects.FindAsync(manifest, stop);
        var differences = Compare(manifest, live).ToList();
        if (live is null || manifest["spec"] is null || differences.TrueForAll(found => found.Cause == DifferenceCause.Edited))
            return differences;
        try
        {
            var admitted = manifest.DeepClone().AsObject();
            admitted["spec"] = (await objects.DryRunAsync(manifest, stop))["spec"]?.DeepClone();
            var isApplied = Compare(admitted, live).All(found => found.Cause == DifferenceCause.Edited);
            return isApplied ? differences.FindAll(found => found.Cause == DifferenceCause.Edited) : differences;
        }
        catch (CommandException e) when (e.Code is ClusterErrors.Forbidden or ClusterErrors.Refused)
        {
            return differences;
        }
    }

    private static List<Editor> EditorsOf(JsonObject live)
    {
        var editors = new List<Editor>();
        foreach (var entry in live["metadata"]?["managedFields"] as JsonArray ?? [])
        {
            if (entry?["fieldsV1"] is not JsonObject { Count: > 0 } fields)
                continue;

            if (!FieldManagers.IsDeployer(entry))
                editors.Add(new(entry["manager"]?.ToString() ?? "", fields) { IsOfSubresource = entry["subresource"] is not null });
        }

        return editors;
    }

    private static IEnumerable<ObjectDifference> Walk(string path, JsonNode? planned, JsonNode? live, List<Editor> editors) => (planned, live) switch
    {
        _ when path == StatefulSetFacts.ClaimTemplatesPath => [],
        (_, not null) when path == $"metadata.annotations.{KubernetesLayout.TeamAccessAnnotation}" => [], // it has the CA, which the manifests lack
        (_, null) => FieldValues.IsEmpty(planned) ? [] : [new(DifferenceCause.Missing, $"{path} is not set [object-changed]")],
        (JsonObject map, JsonObject found) => WalkObject(path, map, found, editors),
        (JsonArray list, JsonArray found) => WalkList(path, list, found, editors),
        _ when FieldValues.AreSame(path, $"{planned}", $"{live}") => [],
        _ => [Changed(FieldValues.Describe(path, $"{planned}", $"{live}"), editors)],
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
        where !IsLeftToOwner($"{path}.{field.Key}")
        let owners = Descend(editors, $"f:{field.Key}")
        where owners.Count > 0
        select Difference($"{path}.{field.Key} was added", owners, DifferenceCause.Edited);

    // A manifest lacks these fields only if a patch leaves them to a right-sizer or an autoscaler.
    private static bool IsLeftToOwner(string path) =>
        path == "spec.replicas" || path.Contains(".resources.requests", StringComparison.Ordinal);

    private static ObjectDifference Changed(string text, List<Editor> editors) =>
        Difference(text, editors, DifferenceCause.NotApplied) with
        {
            ConflictsWith = editors.Find(editor => !editor.IsOverruled)?.Name,
        };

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

    /// <summary>A tool other than the one that deployed the object, and the fields that it owns below the current path.</summary>
    private sealed record Editor(string Name, JsonObject Fields)
    {
        // In managedFields, an empty set stands for a whole value, including everything in it.
        public bool OwnsWholeValue => Fields.Count == 0;

        public bool IsOfSubresource { get; init; }

        public bool IsOverruled => FieldManagers.IsOverruled(Name, IsOfSubresource);
    }
}
