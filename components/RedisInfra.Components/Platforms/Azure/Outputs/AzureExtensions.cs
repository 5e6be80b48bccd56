namespace RedisInfra.Components;

/// <summary>Adds the Azure outputs to <see cref="Redis"/>.</summary>
public static class AzureExtensions
{
    /// <summary>Returns the ids and the address of the deployment's Azure resources.</summary>
    /// <exception cref="InvalidOperationException">The deployment is on another platform.</exception>
    public static AzureOutputs OnAzure(this Redis redis)
    {
        ArgumentNullException.ThrowIfNull(redis);
        return redis.Resolved.Platform is AzurePlatform ? new(redis) : throw redis.NotOn("Azure");
    }
}
