using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>A deployment whose resources an update has applied.</summary>
/// <param name="HasChanged">Whether the update changed or repaired it.</param>
/// <param name="Request">The drills and workloads that follow the checks.</param>
internal sealed record AppliedDeployment(RunningDeployment Running, bool HasChanged, VerificationRequest Request)
{
    /// <summary>False if only the record is written.</summary>
    public bool IsVerified { get; init; } = Running.ReachableFromHere;
}
