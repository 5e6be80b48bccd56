namespace RedisInfra.Components;

/// <summary>What the containers of each role get that hold no data.</summary>
public sealed record RoleResources
{
    /// <summary>Each sentinel. Default 64Mi and 50m.</summary>
    public ContainerResources Sentinel { get; init; } = new();

    /// <summary>The exporter in each node's pod. Default 64Mi and 20m.</summary>
    public ContainerResources Exporter { get; init; } = new();

    /// <summary>The Jobs that verify the deployment and take its backups. Default 256Mi and 100m; more where there are many keys.</summary>
    public ContainerResources Jobs { get; init; } = new();
}
