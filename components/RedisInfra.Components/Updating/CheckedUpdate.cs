namespace RedisInfra.Components;

/// <summary>The result of a passed preflight, for one component.</summary>
internal sealed record CheckedUpdate(DeploymentUpdate Update)
{
    /// <summary>The description of the whole change, to print unless the update leaves a part out. Null if there is nothing to print.</summary>
    public string? Impact { get; init; }

    /// <summary>The update that the component runs by itself. Null for a stack file, which has one update for all its deployments.</summary>
    public PulumiUpdate? Own { get; init; }

    /// <summary>Where the component stores the deployment after that update. Null for a stack file, which has its outputs.</summary>
    public ComponentMemory? Memory { get; init; }
}
