using System.Text.Json.Nodes;
using k8s.Models;

namespace RedisInfra.Operations;

/// <summary>Compares a value in a manifest with the API server's form of it.</summary>
internal static class FieldValues
{
    private const int LongestShownValue = 100;

    // The API server omits empty values, false and 0.
    public static bool IsEmpty(JsonNode? value) => value switch
    {
        JsonObject map => map.All(field => IsEmpty(field.Value)),
        JsonArray list => list.Count == 0,
        _ => $"{value}" is "" or "false" or "0",
    };

    // The API server writes a quantity in its shortest form, such as 1Gi for 1024Mi.
    public static bool AreSame(string path, string planned, string live)
    {
        if (planned == live)
            return true;
        var isQuantity = path.Contains(".resources.", StringComparison.Ordinal) || path.EndsWith(".sizeLimit", StringComparison.Ordinal);
        return isQuantity && new ResourceQuantity(planned).ToDecimal() == new ResourceQuantity(live).ToDecimal();
    }

    // A file's content is not printed, because it is long and a directive in it may be a secret.
    public static string Describe(string path, string planned, string live) =>
        path.StartsWith("data.", StringComparison.Ordinal) || planned.Length + live.Length > 2 * LongestShownValue
            ? $"{path} differs"
            : $"{path} is {live}, planned {planned}";
}
