using System.Text.Json.Nodes;

namespace RedisInfra.Operations;

/// <summary>The tools that own fields of a live object, from its <c>managedFields</c>.</summary>
internal sealed class FieldManagers(JsonObject live)
{
    /// <summary>The manager of the provider's plain create. The provider's next update takes its fields over.</summary>
    public const string PulumiCreate = "pulumi-kubernetes";

    public const string Own = "redisinfra";

    private readonly List<JsonNode> _entries = [.. (live["metadata"]?["managedFields"] as JsonArray ?? []).OfType<JsonNode>()];

    public bool IsAsPulumiCreatedIt => _entries.Exists(entry => NameOf(entry) == PulumiCreate);

    /// <summary>Recognizes the tool that deployed the object by its ownership of the label that every object has.</summary>
    public static bool IsDeployer(JsonNode entry) =>
        entry["fieldsV1"]?["f:metadata"]?["f:labels"]?[$"f:{KubernetesLabels.ManagedBy}"] is not null;

    /// <summary>Returns whether the provider's update takes a manager's fields over by itself.</summary>
    /// <param name="isOfSubresource">Whether they were written through a subresource, as by <c>kubectl scale</c>.</param>
    public static bool IsOverruled(string manager, bool isOfSubresource) =>
        !isOfSubresource && (manager.StartsWith("kubectl", StringComparison.Ordinal) || manager == "before-first-apply");

    /// <summary>Returns the managers that an update may conflict with.</summary>
    /// <param name="isTakeover">Whether the update succeeds whichever tool deployed the object.</param>
    public HashSet<string> Others(bool isTakeover) =>
    [
        .. from entry in _entries
           where (string?)entry["subresource"] != "status" && !IsSucceeded(entry, isTakeover)
           select NameOf(entry),
    ];

    /// <summary>
    /// Returns <c>managedFields</c> in which the earlier deployers' fields look as if the provider had just created them.
    /// Otherwise each later change would conflict with those deployers. Null if there is nothing to change.
    /// </summary>
    /// <inheritdoc cref="Others"/>
    public JsonArray? HandOver(bool isTakeover)
    {
        var entries = _entries.ToLookup(entry => IsSucceeded(entry, isTakeover));
        if (entries[true].All(entry => NameOf(entry) == PulumiCreate))
            return null;
        var merged = new JsonObject
        {
            ["manager"] = PulumiCreate,
            ["operation"] = "Update",
            ["apiVersion"] = (string?)live["apiVersion"],
            ["fieldsType"] = "FieldsV1",
            ["fieldsV1"] = Union(entries[true].Select(entry => entry["fieldsV1"])),
        };
        return new([merged, .. entries[false].Select(entry => entry.DeepClone())]);
    }

    private static string NameOf(JsonNode entry) => (string?)entry["manager"] ?? "";

    // A user's Patch resource has a manager like the provider's, but does not own the label.
    private static bool IsSucceeded(JsonNode entry, bool isTakeover)
    {
        var name = NameOf(entry);
        var isProvider = name == PulumiCreate || (name.StartsWith("pulumi-", StringComparison.Ordinal) && IsDeployer(entry));
        return isProvider || (isTakeover && (IsDeployer(entry) || name == Own));
    }

    private static JsonObject Union(IEnumerable<JsonNode?> fieldSets) => new(
        fieldSets.OfType<JsonObject>()
            .SelectMany(fields => fields)
            .GroupBy(field => field.Key, field => field.Value, StringComparer.Ordinal)
            .Select(sets => KeyValuePair.Create<string, JsonNode?>(sets.Key, Union(sets))));
}
