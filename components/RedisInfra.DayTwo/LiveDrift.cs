using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Compares a running deployment with its description. It needs no engine's state, and writes nothing.</summary>
internal static class LiveDrift
{
    /// <summary>Returns the differences, one line each.</summary>
    public static async Task<ImmutableArray<string>> FindAsync(RunningDeployment deployment, TimeProvider time, CancellationToken stop)
    {
        PlatformSupport.Require(DayTwoOperation.Drift, deployment);
        return [.. from check in await new Verifier(time).CompareAsync(deployment, stop)
                   where check.Status == VerificationStatus.Failed
                   select $"{check.Name}: {check.Detail}"];
    }
}
