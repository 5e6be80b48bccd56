using System.Text.Json.Nodes;
using RedisInfra.PulumiBridge.Rpc;

namespace RedisInfra.PulumiBridge.Providers;

/// <summary>A resource of the Docker provider. Like Terraform, it compares new inputs with the refreshed state, and ignores the order in sets.</summary>
internal abstract class DockerResource : ResourceDouble
{
    private static readonly string[] s_sets = ["envs", "ipamConfigs", "labels", "networksAdvanced", "securityOpts", "ulimits", "uploads", "volumes"];

    protected virtual string[] UpdatedInPlace => [];

    public override DiffResponse Diff(JsonObject oldInputs, Operation operation)
    {
        var diff = PropertyChanges.Between(Sorted(InputsIn(operation.State)), Sorted(operation.Inputs), (name, _) => !UpdatedInPlace.Contains(name));
        diff.DeleteBeforeReplace = this switch
        {
            DockerContainer => true,
            DockerImage => false,
            _ => !diff.Diffs.Contains("name"),
        };
        return diff;
    }

    public override JsonObject PreviewUpdate(Operation operation) =>
        operation.Inputs.With(new(Computed.Select(name => KeyValuePair.Create(name, operation.State[name]?.DeepClone()))));

    /// <summary>Builds an object for a request. The values are copied, because a JSON node can have only one parent.</summary>
    protected static JsonObject Fields(params IEnumerable<(string Name, JsonNode? Value)> fields) =>
        new(fields.Select(field => KeyValuePair.Create(field.Name, field.Value?.DeepClone())));

    protected static JsonObject LabelsOf(JsonObject inputs) =>
        Fields(inputs.Items("labels").Select(label => (label.TextAt("label"), label["value"])));

    /// <summary>Returns a copy in which the items of each set are sorted.</summary>
    private static JsonObject Sorted(JsonObject properties)
    {
        var sortedSets = new JsonObject();
        foreach (var name in s_sets.Where(set => properties[set] is JsonArray))
        {
            var items = properties.Items(name).OrderBy(item => item.ToJsonString(), StringComparer.Ordinal);
            sortedSets[name] = new JsonArray([.. items.Select(item => item.DeepClone())]);
        }

        return properties.With(sortedSets);
    }
}
