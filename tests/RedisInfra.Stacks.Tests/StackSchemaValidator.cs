using System.Text.Json;
using System.Text.Json.Nodes;
using Json.Schema;

namespace RedisInfra.Stacks.Tests;

/// <summary>Validates a stack file against the JSON schema, as an editor would.</summary>
internal static class StackSchemaValidator
{
    private static readonly JsonSchema s_schema = JsonSchema.FromText(StackSchema.Create().ToJsonString());

    private static readonly EvaluationOptions s_listAllErrors = new() { OutputFormat = OutputFormat.List };

    /// <summary>Returns the errors, or an empty string if the file is valid.</summary>
    public static string ErrorsOf(JsonNode file)
    {
        var document = JsonSerializer.SerializeToElement(file);
        if (s_schema.Evaluate(document).IsValid)
            return "";

        // Listing the errors is much slower than the verdict.
        var result = s_schema.Evaluate(document, s_listAllErrors);
        var errors = (result.Details ?? [])
            .Where(detail => detail.Errors is not null)
            .SelectMany(detail => detail.Errors!.Select(e => $"{detail.InstanceLocation}: {e.Key}: {e.Value}"));
        // The last line keeps the text from being empty if the validator gives no details.
        return string.Join('\n', errors.Append("refused"));
    }
}
