using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>The deployment under verification, with the connections and services that checks and drills use.</summary>
internal sealed record VerificationContext(RunningDeployment Deployment, IRedisNodes Nodes)
{
    /// <summary>Opens the client that the application would use.</summary>
    public required Func<Task<IApplicationClient>> ConnectAsync { get; init; }

    /// <summary>Records the nodes that a drill disturbs.</summary>
    public IDrillJournal Journal { get; init; } = new NullDrillJournal();

    /// <summary>Runs the commands that inject and undo faults.</summary>
    public INodeCommands Commands { get; init; } = new ShellCommands(TimeProvider.System);

    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Null if the platform has one machine, or cannot be asked from here.</summary>
    public INodeLocator? Locator { get; init; }

    public IContainerStarts? ContainerStarts => Commands as IContainerStarts ?? Deployment.Gateway as IContainerStarts;

    public ExpectedShape Shape => Deployment.Shape;

    public DataWait Wait => new(Deployment, Nodes, Commands, Time);
}
