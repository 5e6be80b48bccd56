using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace RedisInfra.DayTwo;

/// <summary>Reads the file that the Pulumi CLI writes with <c>--event-log</c>: one engine event per line.</summary>
internal static partial class PulumiEventLog
{
    public static PulumiResult Read(IEnumerable<string> lines)
    {
        var steps = new List<PulumiStep>();
        var diagnostics = new List<(string, string)>();
        foreach (var entry in lines.Select(Parse))
        {
            // `pulumi up` runs a preview first. Only the last phase counts.
            if (entry["preludeEvent"] is not null)
            {
                steps.Clear();
                diagnostics.Clear();
            }

            if (entry["resourcePreEvent"] is { } planned && IsSet(planned["planning"]))
                steps.Add(StepOf(planned["metadata"]!));
            if (entry["resOutputsEvent"] is { } finished && !IsSet(finished["planning"]))
                steps.Add(StepOf(finished["metadata"]!));
            if (entry["diagnosticEvent"] is { } diagnostic && !IsSet(diagnostic["ephemeral"]))
            {
                var message = Colour().Replace((string?)diagnostic["message"] ?? "", "").Trim();
                if (message.Length > 0)
                    diagnostics.Add(((string?)diagnostic["severity"] ?? "", message));
            }
        }

        return new() { Steps = [.. steps], Diagnostics = [.. diagnostics.Distinct()] };
    }

    private static JsonObject Parse(string line)
    {
        try
        {
            return JsonNode.Parse(line, documentOptions: new() { MaxDepth = 256 }) as JsonObject ?? [];
        }
        catch (JsonException)
        {
            return []; // Pulumi was killed in the middle of a line
        }
    }

    private static bool IsSet(JsonNode? flag) => (bool?)flag ?? false;

    // A URN is urn:pulumi:STACK::PROJECT::TYPES::NAME.
    private static PulumiStep StepOf(JsonNode metadata) => new(
        (string)metadata["op"]!,
        (string)metadata["type"]!,
        ((string)metadata["urn"]!).Split("::", 4)[^1],
        [.. (metadata["diffs"] as JsonArray ?? []).Select(name => (string)name!)]);

    [GeneratedRegex(@"<\{%[^%]*%\}>|\e\[[0-9;]*m", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Colour();
}
