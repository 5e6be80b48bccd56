using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Records which nodes a drill disturbs, so that they can be repaired if the process exits before it undoes the fault.</summary>
internal interface IDrillJournal
{
    /// <summary>Records the nodes before the fault is injected. The record must be stored when the task completes.</summary>
    Task BeginAsync(RunningDeployment deployment, IReadOnlyList<RunningNode> disturbed);

    /// <summary>Clears the record after all of the deployment's faults are undone.</summary>
    Task EndAsync(RunningDeployment deployment);
}
