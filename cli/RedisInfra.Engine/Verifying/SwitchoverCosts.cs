using System.Text.Json;
using RedisInfra.Engine.State;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine.Verifying;

/// <summary>Stores each deployment's write gap from its last graceful drill, so that a preview can estimate the cost of a switchover.</summary>
internal static class SwitchoverCosts
{
    /// <summary>Returns the gaps in milliseconds, by deployment. They are only informational, so an unreadable file counts as empty.</summary>
    public static Dictionary<string, double> Read(StatePaths paths)
    {
        try
        {
            if (!File.Exists(paths.SwitchoverCostsFile))
                return [];
            return JsonSerializer.Deserialize<Dictionary<string, double>>(File.ReadAllText(paths.SwitchoverCostsFile)) ?? [];
        }
        catch (Exception e) when (e is JsonException or IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    /// <summary>Saves the gaps that the report measured. The caller holds the stack's lock.</summary>
    public static void Save(StatePaths paths, VerificationReport report)
    {
        var measured = new List<(string Deployment, double GapMs)>();
        foreach (var (name, result) in report.Deployments)
        {
            foreach (var drill in result.Drills)
            {
                if (drill.Name == WireName.Of(DrillKind.Graceful) && drill is { WriteGapMs: { } gapMs, Inconclusive: not true })
                    measured.Add((name, gapMs));
            }
        }

        if (measured.Count == 0)
            return;
        var costs = Read(paths);
        foreach (var (deployment, gap) in measured)
            costs[deployment] = gap;
        PrivateFile.Replace(paths.SwitchoverCostsFile, JsonSerializer.SerializeToUtf8Bytes(costs));
    }
}
