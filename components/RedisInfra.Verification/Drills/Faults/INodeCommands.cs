using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Runs the commands that a platform provides to control a node (<see cref="NodeControl"/>).</summary>
internal interface INodeCommands
{
    /// <summary>Runs a command. Returns null on success, or a description of the failure.</summary>
    Task<string?> RunAsync(string command, TimeSpan timeout, CancellationToken cancellation);
}
