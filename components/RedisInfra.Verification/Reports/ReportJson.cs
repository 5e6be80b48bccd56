using System.Collections.Immutable;
using System.ComponentModel;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace RedisInfra.Verification;

/// <summary>Writes the report as JSON. Each schema version is a stable contract (docs/reference/formats.md#verification-report) that only gains fields.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ReportJson
{
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        WriteIndented = true,
        NewLine = "\n",
    };

    public static ImmutableArray<int> Schemas { get; } = [1, 2];

    public static string Write(VerificationReport report, int schema) => JsonSerializer.Serialize(
        schema switch
        {
            1 => ToSchema1(report),
            2 => ToSchema2(report),
            _ => throw new ArgumentOutOfRangeException(nameof(schema), schema, $"allowed: {string.Join(", ", Schemas)}"),
        },
        s_json);

    private static object ToSchema1(VerificationReport report) => new
    {
        Schema = 1,
        report.Passed,
        report.Stack,
        Deployments = MapDeployments(report, d => new
        {
            d.Checks,
            Drills = d.Drills.Select(r => new
            {
                r.Name,
                r.Status,
                r.Detail,
                r.DetectMs,
                r.PromoteMs,
                r.WriteGapMs,
                r.TotalAcknowledged,
                r.TotalLost,
                r.Acknowledged,
                r.AcknowledgedLost,
                r.UnacknowledgedFound,
                r.ApplicationGapMs,
                r.ProbeGapMs,
                r.HeldMs,
                r.Applications,
                r.Limits,
                r.Inconclusive,
                r.Warnings,
            }),
        }),
    };

    private static object ToSchema2(VerificationReport report) => new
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
