namespace RedisInfra.Components.Azure;

/// <summary>Reads a service from Azure before an update.</summary>
internal interface IServiceReader
{
    /// <summary>Refuses changes of the planned service that would lose data or fail halfway.</summary>
    /// <returns>The service's resource id, or null if it does not exist yet.</returns>
    Task<string?> CheckChangeAndFindIdAsync();

    /// <summary>Returns the data that the update gives up and that needs the user's consent, or null if there is none.</summary>
    Task<DataLoss?> FindLossAsync() => Task.FromResult<DataLoss?>(null);

    /// <summary>Returns the region of a service of this kind, or null if it does not exist.</summary>
    Task<string?> FindRegionAsync(ServiceLocator service);
}
