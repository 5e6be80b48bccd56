using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace RedisInfra.Verification;

/// <summary>Writes the report as JSON. The format is a stable contract (docs/reference/formats.md#verification-report) that only gains fields.</summary>
internal static class ReportJson
{
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        WriteIndented = true,
        NewLine = "\n",
    };

    public static string Write(VerificationReport report) => JsonSerializer.Serialize(Describe(report), s_json);

    private static object Describe(VerificationReport report) => new
    {
        Schema = 2,
        report.Passed,
        report.Stack,
        report.At,
        report.Version,
        Deployments = MapDeployments(report, d => new
        {
            d.Passed,
            d.Facts,
            d.Checks,
            Summary = DrillSummary.Of(d).ToDictionary(s => s.Name, Summary, StringComparer.Ordinal),
            d.Drills,
            d.Workloads,
        }),
    };

    private static Dictionary<string, object> Summary(DrillSummary drill)
    {
        var summary = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["runs"] = drill.Runs.Length,
            ["passed"] = drill.Count(VerificationStatus.Passed),
            ["failed"] = drill.Count(VerificationStatus.Failed),
        };
        foreach (var number in DrillNumber.All)
        {
            if (drill.Of(number) is { } spread)
                summary[number.Name] = spread;
        }

        return summary;
    }

    private static ImmutableSortedDictionary<string, object> MapDeployments(VerificationReport report, Func<DeploymentReport, object> write) =>
        report.Deployments.ToImmutableSortedDictionary(d => d.Key, d => write(d.Value), StringComparer.Ordinal);
}
