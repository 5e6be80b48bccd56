namespace RedisInfra.DayTwo;

/// <summary>A place that may describe a stack's running deployments, such as an engine's state or a cluster.</summary>
internal interface IDeploymentSource
{
    /// <exception cref="CommandException">The search must end, because the stack is here and must not be used.</exception>
    Task<SourceAnswer> FindAsync(CancellationToken stop);
}
