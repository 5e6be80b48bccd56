using System.Globalization;
using Pulumi;
using Pulumi.AzureNative.Redis;
using Pulumi.AzureNative.Redis.Outputs;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>Reads one cache from Azure's management API.</summary>
internal sealed class CacheReader(CachePlan plan, InvokeOptions options) : IServiceReader
{
    private readonly bool _preview = !plan.Platform.Engine.IsUpdate;

    public async Task<string?> CheckChangeAndFindIdAsync()
    {
        if (await FindAsync() is not { } was)
        {
            return null;
        }

        Takeover.Guard(new CacheChange(was, plan));
        await ExistingEndpoints.GuardAsync(plan, was.Endpoints, options);

        // The same request may be retried on a failed cache. If the user tries another region or SKU instead, the first error explains how to delete the
        // cache.
        var errors = AzureRules.Errors(CacheChanges.All, new CacheChange(was, plan)).ToList();
        plan.ThrowIfErrors(errors.Count == 0 ? errors : AzureRules.Errors(CacheChanges.Failure, was).Concat(errors));
        return was.Id;
    }

    public async Task<DataLoss?> FindLossAsync() => plan.Service.Geo is { } geo && await FindAsync() is not { Linked: true }
        ? new("platform.geo", "link", geo.Secondary, "Azure deletes all data in the secondary cache when it links the two")
        : null;

    public async Task<string?> FindRegionAsync(ServiceLocator service) => (await FindCacheAsync(service))?.Location;

    /// <summary>Waits until the cache can take its parts. It may still configure Entra when its creation ends.</summary>
    public Task WaitForServiceAsync() => AzureChanges.SettledAsync(
        FindAsync, state => state is not null && CacheChanges.IsSettling(state), _preview, plan.Service.Clock);

    /// <summary>Waits until the cache is no longer busy, which it is for a while after a link or an access assignment. A preview does not wait.</summary>
    public async Task<CacheState> SettledAsync()
    {
        var state = await AzureChanges.SettledAsync(
            async () => await FindAsync()
                ?? throw new RunException($"{plan.ServiceName} disappeared from Azure during the update; run the update again"),
            CacheChanges.IsSettling,
            _preview,
            plan.Service.Clock);
        if (!_preview)
        {
            plan.ThrowIfErrors(AzureRules.Errors(CacheChanges.Failure, state));
        }

        return state;
    }

    private static bool IsTrue(string? text) => string.Equals(text, "true", StringComparison.OrdinalIgnoreCase);

    private static int? NumberOf(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static PersistenceMode PersistenceOf(RedisCommonPropertiesRedisConfigurationResponse configuration)
    {
        if (IsTrue(configuration.AofBackupEnabled))
        {
            return PersistenceMode.Aof;
        }

        return IsTrue(configuration.RdbBackupEnabled) ? PersistenceMode.Rdb : PersistenceMode.None;
    }

    private Task<GetRedisResult?> FindCacheAsync(ServiceLocator service) => AzureChanges.FindAsync(service.Name, () => GetRedis.InvokeAsync(
        new GetRedisArgs { Name = service.Name, ResourceGroupName = service.Group }, options));

    private async Task<CacheState?> FindAsync()
    {
        var cache = await FindCacheAsync(plan.Locator);
        if (cache is null)
        {
            return null;
        }

        var configuration = cache.RedisConfiguration;
        return new CacheState
        {
            Id = cache.Id,
            Tier = cache.Sku.Name,
            Capacity = cache.Sku.Capacity,
            Location = cache.Location,
            ProvisioningState = cache.ProvisioningState,
            ShardCount = cache.ShardCount ?? 0,
            NonSslPort = cache.EnableNonSslPort ?? false,
            Subnet = cache.SubnetId,
            StaticIp = cache.StaticIP,
            Zones = cache.Zones.IsDefault ? [] : cache.Zones,
            Linked = cache.LinkedServers is { IsDefaultOrEmpty: false },
            Replicas = Math.Max(1, cache.ReplicasPerPrimary ?? cache.ReplicasPerMaster ?? 1),
            PublicAccess = cache.PublicNetworkAccess is { } access ? access == "Enabled" : null,
            AccessKeys = !cache.DisableAccessKeyAuthentication,
            Entra = configuration is null ? null : IsTrue(configuration.AadEnabled),
            RedisVersion = cache.RedisVersion?.Split('.')[0],
            EvictionPolicy = configuration?.MaxmemoryPolicy,
            Persistence = configuration is null ? null : PersistenceOf(configuration),
            Tags = cache.Tags ?? [],
            MinimumTls = cache.MinimumTlsVersion,
            Auth = configuration is null ? null : !IsTrue(configuration.Authnotrequired),
            SnapshotMinutes = configuration?.RdbBackupFrequency,
            KeyspaceEvents = configuration?.NotifyKeyspaceEvents,
            Identities = [.. cache.Identity?.UserAssignedIdentities?.Keys ?? []],
            IdentityType = cache.Identity?.Type,
            Endpoints =
            [
                .. from connection in cache.PrivateEndpointConnections.IsDefault ? [] : cache.PrivateEndpointConnections
                   where connection.PrivateLinkServiceConnectionState?.Status == ExistingEndpoints.Approved
                   select connection.PrivateEndpoint?.Id ?? connection.Id,
            ],
            Reserve = new()
            {
                MaxMemory = NumberOf(configuration?.MaxmemoryReserved),
                Fragmentation = NumberOf(configuration?.MaxfragmentationmemoryReserved),
            },
        };
    }
}
