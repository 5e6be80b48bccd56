namespace RedisInfra.Components;

/// <summary>The result of a passed preflight, for one component.</summary>
internal sealed record CheckedUpdate(DeploymentUpdate Update)
{
    /// <summary>The description of the whole change, to print unless the update leaves a part out. Null if there is nothing to print.</summary>
    public string? Impact { get; init; }
}
