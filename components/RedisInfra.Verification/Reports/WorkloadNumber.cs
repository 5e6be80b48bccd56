using System.Collections.Immutable;

namespace RedisInfra.Verification;

/// <summary>A workload measurement and its labels in reports.</summary>
/// <param name="Name">Its name in JSON.</param>
/// <param name="Unit">The suffix printed after the value; empty for a count.</param>
/// <param name="Of">Reads the measurement from a result; returns null if the workload does not measure it.</param>
internal sealed record WorkloadNumber(string Name, string Title, string Unit, Func<WorkloadResult, double?> Of)
{
    public static ImmutableArray<WorkloadNumber> All { get; } =
    [
        new("operations", "Operations", "", r => r.Operations),
        new("failed", "Failed", "", r => r.Failed),
        new("throughput", "Throughput", "/s", r => r.Throughput),
        new("latencyMs", "99 % within", " ms", r => r.LatencyMs),
        new("hitRate", "Hit rate", " %", r => r.HitRate),
        new("speedup", "Speedup", " ×", r => r.Speedup),
        new("lost", "Lost", "", r => r.Lost),
        new("excess", "Too many", "", r => r.Excess),
        new("stale", "Stale", "", r => r.Stale),
    ];
}
