namespace RedisInfra.Verification;

/// <summary>Finds out where the nodes run, on a platform that has several machines.</summary>
internal interface INodeLocator
{
    /// <summary>Returns what can be read. A refused request is reported in the result, not thrown.</summary>
    Task<NodeLocations> LocateAsync(CancellationToken cancellation);
}
