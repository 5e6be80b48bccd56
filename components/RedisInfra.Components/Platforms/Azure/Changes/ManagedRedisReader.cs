using System.Collections.Immutable;
using Pulumi;
using Pulumi.AzureNative.RedisEnterprise;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>Reads one Managed Redis service from Azure's management API.</summary>
internal sealed class ManagedRedisReader(ManagedRedisPlan plan, InvokeOptions options) : IServiceReader
{
    private readonly bool _preview = !plan.Platform.Engine.IsUpdate;

    public async Task<string?> CheckChangeAndFindIdAsync()
    {
        if (await FindAsync() is not { } was)
        {
            return null;
        }

        plan.ThrowIfErrors(AzureRules.Errors(ManagedRedisChanges.Creation, was));
        var change = new ManagedRedisChange(was, plan);
        Takeover.Guard(change);
        await ExistingEndpoints.GuardAsync(plan, was.Endpoints, options);
        if (change.Scales)
        {
            change = change with { Was = was with { ScaleTargets = await TargetsAsync() } };
        }

        plan.ThrowIfErrors(AzureRules.Errors(ManagedRedisChanges.All, change));
        foreach (var warning in AzureRules.Warnings(ManagedRedisChanges.All, change))
        {
            AdviceLog.Write(warning with { Path = $"{plan.Deployment}.{warning.Path}" });
        }

        return was.Id;
    }

    public async Task<string?> FindRegionAsync(ServiceLocator service) => (await FindServiceAsync(service))?.Location;

    /// <summary>Waits until the service can take its database. Its creation can end before that.</summary>
    public async Task WaitForServiceAsync()
    {
        var service = await AzureChanges.SettledAsync(
            () => FindServiceAsync(plan.Locator),
            found => found is { ProvisioningState: not "Failed", ResourceState: { } state } && ManagedRedisChanges.IsTransitional(state),
            _preview,
            plan.Service.Clock);
        if (service?.ResourceState == ManagedRedisChanges.CreateFailed && await FindAsync() is { } failed)
        {
            plan.ThrowIfErrors(AzureRules.Errors(ManagedRedisChanges.Creation, failed));
        }
    }

    /// <summary>Waits until the service and its database are running (M14). A preview does not wait.</summary>
    public async Task<ManagedRedisState> RunningAsync()
    {
        var state = await AzureChanges.SettledAsync(
            async () => await FindAsync()
                ?? throw new RunException($"{plan.ServiceName} disappeared from Azure during the update; run the update again"),
            ManagedRedisChanges.IsSettling,
            _preview,
            plan.Service.Clock);
        if (!_preview)
        {
            plan.ThrowIfErrors(AzureRules.Errors(ManagedRedisChanges.Readiness, state).Take(1));
        }

        return state;
    }

    private Task<GetRedisEnterpriseResult?> FindServiceAsync(ServiceLocator service) => AzureChanges.FindAsync(service.Name, () => GetRedisEnterprise.InvokeAsync(
        new GetRedisEnterpriseArgs { ClusterName = service.Name, ResourceGroupName = service.Group }, options));

    private async Task<ManagedRedisState?> FindAsync()
    {
        var service = await FindServiceAsync(plan.Locator);
        if (service is null)
        {
            return null;
        }

        // Azure may reject a query for the database of a service that it could not create.
        var query = new GetDatabaseArgs { ClusterName = plan.ServiceName, DatabaseName = plan.DatabaseName, ResourceGroupName = plan.GroupName };
        var database = service.ResourceState == ManagedRedisChanges.CreateFailed
            ? null
            : await AzureChanges.FindAsync(plan.ServiceName, () => GetDatabase.InvokeAsync(query, options));
        var key = service.Encryption?.CustomerManagedKeyEncryption;
        return new ManagedRedisState
        {
            Id = service.Id,
            Sku = service.Sku.Name,
            Location = service.Location,
            HighAvailability = service.HighAvailability ?? "Enabled",
            Redundancy = service.RedundancyMode,
            ProvisioningState = service.ProvisioningState,
            ResourceState = service.ResourceState,
            DatabaseState = database?.ResourceState,
            ClusteringPolicy = database?.ClusteringPolicy,
            ClientProtocol = database?.ClientProtocol,
            Tags = service.Tags ?? [],
            MinimumTls = service.MinimumTlsVersion,
            Identities = [.. service.Identity?.UserAssignedIdentities?.Keys ?? []],
            IdentityType = service.Identity?.Type,
            Endpoints =
            [
                .. from connection in service.PrivateEndpointConnections.IsDefault ? [] : service.PrivateEndpointConnections
                   where connection.PrivateLinkServiceConnectionState?.Status == ExistingEndpoints.Approved
                   select connection.PrivateEndpoint?.Id ?? connection.Id,
            ],
            KeyUrl = key?.KeyEncryptionKeyUrl,
            KeyIdentity = key?.KeyEncryptionKeyIdentity?.UserAssignedIdentityResourceId,
            Port = database?.Port,
            PublicAccess = service.PublicNetworkAccess is { } access ? access == "Enabled" : null,
            AccessKeys = database?.AccessKeysAuthentication is { } keys ? keys == "Enabled" : null,
            EvictionPolicy = database?.EvictionPolicy,
            Persistence = database switch
            {
                null => null,
                { Persistence.AofEnabled: true } => PersistenceMode.Aof,
                { Persistence.RdbEnabled: true } => PersistenceMode.Rdb,
                _ => PersistenceMode.None,
            },
            Snapshots = database?.Persistence?.RdbFrequency,
            Modules = database is { Modules.IsDefault: false } ? [.. database.Modules.Select(m => m.Name)] : [],
            GeoGroup = database?.GeoReplication?.GroupNickname,
            GeoMembers = database?.GeoReplication is { LinkedDatabases.IsDefault: false } geo
                ? [.. geo.LinkedDatabases.Select(member => member.Id).OfType<string>().Except([database.Id], StringComparer.OrdinalIgnoreCase)]
                : [],
        };
    }

    private async Task<ImmutableArray<string>> TargetsAsync()
    {
        var targets = await AzureChanges.QueryAsync(plan.ServiceName, () => ListRedisEnterpriseSkusForScaling.InvokeAsync(
            new ListRedisEnterpriseSkusForScalingArgs { ClusterName = plan.ServiceName, ResourceGroupName = plan.GroupName }, options));
        return targets.Skus.IsDefault ? [] : [.. targets.Skus.Select(s => s.Name)];
    }
}
