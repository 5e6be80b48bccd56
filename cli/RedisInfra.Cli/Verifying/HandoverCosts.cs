using System.Text.Json;
using RedisInfra.Engine.State;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Verifying;

/// <summary>How long writers of each deployment waited in its last planned handover, so that a preview can tell what another costs.</summary>
internal static class HandoverCosts
{
    /// <summary>In milliseconds, by deployment. Nothing depends on them: those that can't be read are unknown.</summary>
    public static Dictionary<string, double> Read(StatePaths paths)
    {
        try
        {
            return File.Exists(paths.Handovers) ? JsonSerializer.Deserialize<Dictionary<string, double>>(File.ReadAllText(paths.Handovers)) ?? [] : [];
        }
        catch (Exception e) when (e is JsonException or IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    /// <summary>Keeps what the report measured. Whoever calls holds the stack's lock.</summary>
    public static void Note(StatePaths paths, VerificationReport report)
    {
        var measured = (from deployment in report.Deployments
                        from drill in deployment.Value.Drills
                        where drill.Name == WireName.Of(DrillKind.Graceful) && drill.WriteGapMs is not null
                        select (deployment.Key, drill.WriteGapMs!.Value)).ToList();
        if (measured.Count == 0)
            return;
        var costs = Read(paths);
        foreach (var (deployment, gap) in measured)
            costs[deployment] = gap;
        PrivateFile.Replace(paths.Handovers, JsonSerializer.SerializeToUtf8Bytes(costs));
    }
}
