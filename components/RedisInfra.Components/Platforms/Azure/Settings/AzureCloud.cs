namespace RedisInfra.Components;

/// <summary>The Azure cloud that hosts a cache. Retirement dates and DNS names differ between clouds.</summary>
public enum AzureCloud
{
    Public,
    Government,
    China,
}
