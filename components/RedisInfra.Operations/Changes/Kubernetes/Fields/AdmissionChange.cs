using System.Text.Json.Nodes;

namespace RedisInfra.Operations;

/// <summary>A field that the API server stored with another value than the one that was sent, usually because of an admission webhook.</summary>
/// <param name="Path">In the syntax of Pulumi's <c>ignoreChanges</c>.</param>
internal sealed record AdmissionChange(string Path, string Text)
{
    /// <summary>Compares as Pulumi's provider does: by position in a list, and without what the server has only added.</summary>
    /// <param name="stored">The API server's answer to the manifest.</param>
    public static IEnumerable<AdmissionChange> Between(JsonObject manifest, JsonObject stored) =>
        ((string[])["metadata", "spec"]).SelectMany(part => Walk(part, manifest[part], stored[part]));

    private static IEnumerable<AdmissionChange> Walk(string path, JsonNode? planned, JsonNode? stored) => (planned, stored) switch
    {
        (null, _) => [],
        _ when path == StatefulSetFacts.ClaimTemplatesPath => [],
        (_, null) => FieldValues.IsEmpty(planned) ? [] : [new(path, $"{path} was removed")],
        (JsonObject map, JsonObject found) => map.SelectMany(field => Walk(PathOf(path, field.Key), field.Value, found[field.Key])),
        (JsonArray list, JsonArray found) when found.Count < list.Count => [new(path, $"{path} lost entries")],
        (JsonArray list, JsonArray found) =>
            list.SelectMany((item, index) => Walk(FormattableString.Invariant($"{path}[{index}]"), item, found[index])),
        _ when FieldValues.AreSame(path, $"{planned}", $"{stored}") => [],
        _ => [new(path, FieldValues.Describe(path, $"{planned}", $"{stored}"))],
    };

    private static string PathOf(string parent, string key) =>
        key.All(char.IsAsciiLetterOrDigit) ? $"{parent}.{key}" : $"{parent}[\"{key}\"]";
}
