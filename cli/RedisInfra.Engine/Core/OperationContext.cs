using RedisInfra.Engine.State;

namespace RedisInfra.Engine.Core;

/// <summary>One operation for a handler.</summary>
/// <param name="Resource">What is to be made, or unmade.</param>
/// <param name="Running">Told the process that does it, so that a later run can wait for one that outlived this.</param>
internal sealed record OperationContext(ResourceState Resource, Action<RunningProcess> Running)
{
    /// <summary>Whether what holds data is deleted like everything else.</summary>
    public bool DeletesData { get; init; }
}
