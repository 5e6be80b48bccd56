using Pulumi;
using Pulumi.AzureNative.Authorization;
using Pulumi.AzureNative.Network;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>The virtual network of a private endpoint. The endpoint must be in its region and its subscription.</summary>
internal sealed class EndpointNetwork(AzurePlan plan, string subnet, InvokeOptions queries)
{
    private const string Unreadable = "network-unreadable";

    private readonly string[] _segments = subnet.Split('/');

    private string Name => _segments[8];

    /// <summary>Refuses a network in another subscription, which Azure would refuse only after it has created the service.</summary>
    /// <exception cref="RunException">The network is in another subscription.</exception>
    public async Task GuardAsync()
    {
        if (Placeholder.IsIn(subnet) || !plan.Platform.Engine.IsLive)
            return;
        var own = await AzureChanges.QueryAsync("the stack's subscription", () => GetClientConfig.InvokeAsync(queries));
        if (own.SubscriptionId.Equals(_segments[2], StringComparison.OrdinalIgnoreCase))
            return;
        var message = $"is not in the stack's subscription {own.SubscriptionId}, and a private endpoint must be in its network's; "
            + $"use a subnet there, which may be peered with this one, or set `azure-native:subscriptionId` to {_segments[2]} (A16)";
        plan.ThrowIfErrors([new SettingError("platform.network.subnet", subnet, message) { Code = "endpoint-subscription" }]);
    }

    /// <summary>Returns the endpoint's region. It is a placeholder while the subnet is unknown.</summary>
    public async Task<string> FindRegionAsync()
    {
        if (plan.Platform.Network.Location is { } given)
            return given;
        if (!plan.Platform.Engine.IsLive)
            return plan.Platform.Location;
        if (Placeholder.IsIn(subnet))
            return Placeholder.Text;

        // An endpoint must stay in its region when an identity with fewer rights runs the update.
        if ((await ReadNetworkAsync() ?? await ReadEndpointAsync()) is { } region)
            return AzureChanges.RegionName(region);
        Log.Warn($"{plan.Deployment}.platform.network.subnet: the network {Name} does not exist or may not be read, so the endpoint goes "
            + $"to {plan.Platform.Location}. If the network is in another region, set `platform.network.location` [{Unreadable}]");
        return plan.Platform.Location;
    }

    // The right to join a subnet does not include the right to read its network.
    private async Task<string?> ReadNetworkAsync()
    {
        var query = new GetVirtualNetworkArgs { ResourceGroupName = _segments[4], VirtualNetworkName = Name };
        try
        {
            return (await AzureChanges.FindAsync(Name, () => GetVirtualNetwork.InvokeAsync(query, queries)))?.Location;
        }
        catch (RunException e) when (e.InnerException?.Message.Contains("AuthorizationFailed", StringComparison.Ordinal) == true)
        {
            return null;
        }
    }

    private async Task<string?> ReadEndpointAsync() => (await ExistingEndpoints.FindAsync(plan, queries))?.Location;
}
