using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>A platform that decides by itself when a killed node's container starts again.</summary>
internal interface IContainerStarts
{
    /// <summary>Returns when the node's container started, by its host's clock. Null if that is unknown.</summary>
    Task<DateTimeOffset?> ReadStartAsync(RunningNode node, CancellationToken cancellation);
}
