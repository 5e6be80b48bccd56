using Pulumi.AzureNative.Authorization;
using Pulumi.AzureNative.ManagedIdentity;
using Pulumi.AzureNative.Network;
using Pulumi.AzureNative.Network.Inputs;
using Pulumi.AzureNative.Resources;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace Composition;

/// <summary>Azure Managed Redis behind a private endpoint in a new network, for an application that signs in with a managed identity.</summary>
public static class PrivateManagedRedis
{
    private const string ReaderRole = "/providers/Microsoft.Authorization/roleDefinitions/acdd72a7-3385-48ef-bd42-f606fba81ae7";

    public static IDictionary<string, object?> Define()
    {
        var group = new ResourceGroup("shop");
        var network = new VirtualNetwork("shop", new()
        {
            ResourceGroupName = group.Name,
            AddressSpace = new AddressSpaceArgs { AddressPrefixes = { "10.20.0.0/16" } },
        });
        var subnet = new Subnet("redis", new() { ResourceGroupName = group.Name, VirtualNetworkName = network.Name, AddressPrefix = "10.20.1.0/24" });
        var identity = new UserAssignedIdentity("shop", new() { ResourceGroupName = group.Name });

        // A setting that ends in From takes another resource's output.
        var cache = new Redis("cache", new RedisArgs
        {
            Topology = new ReplicationTopology { Replicas = 1 },
            Platform = new ManagedRedisPlatform
            {
                ResourceGroup = group.Name,
                Location = group.Location,
                Network = new() { Subnet = subnet.Id },
                Access = new() { Keys = false, Entra = [new() { Name = "shop", ObjectId = identity.PrincipalId }] },
            },
        }).OnAzure();

        // The application may also read the service's properties and metrics.
        _ = new RoleAssignment("shop-reads-cache", new()
        {
            Scope = cache.ServiceId,
            RoleDefinitionId = ReaderRole,
            PrincipalId = identity.PrincipalId,
            PrincipalType = PrincipalType.ServicePrincipal,
        });

        return new Dictionary<string, object?>(StringComparer.Ordinal) { ["host"] = cache.HostName, ["port"] = cache.Port, ["clientId"] = identity.ClientId };
    }
}
