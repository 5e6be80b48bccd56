namespace RedisInfra.Components.Azure;

/// <summary>
/// The retirement dates of Azure Cache for Redis in one cloud (R1). They come from the notice in Microsoft's own module for the resource
/// (Azure/bicep-registry-modules, avm/res/cache/redis, 2026-08). Secondary sources say that the cut-off for existing customers was withdrawn, and
/// <c>acknowledgeRetirement</c> is for those customers.
/// </summary>
/// <param name="NewCustomers">The day from which new customers cannot create caches.</param>
/// <param name="Creation">The day from which a new cache needs <c>acknowledgeRetirement</c>.</param>
/// <param name="Off">The day on which existing caches are turned off.</param>
internal sealed record CacheRetirement(DateOnly NewCustomers, DateOnly Creation, DateOnly Off)
{
    public static CacheRetirement In(AzureCloud cloud) => cloud == AzureCloud.Public
        ? new(new(2026, 4, 1), new(2026, 10, 1), new(2028, 10, 1))
        : new(new(2026, 10, 1), new(2027, 4, 1), new(2028, 10, 1));
}
