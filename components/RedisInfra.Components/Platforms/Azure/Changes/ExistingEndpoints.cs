using System.Collections.Immutable;
using Pulumi;
using Pulumi.AzureNative.Network;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>
/// Guards the private endpoints of a service that the stack takes over. A private DNS zone has one record for the service. A second endpoint overwrites
/// it, and deleting either endpoint removes it (MicrosoftDocs/azure-docs#58044).
/// </summary>
internal static class ExistingEndpoints
{
    public const string Approved = "Approved";

    private const string SubnetSetting = "platform.network.subnet";
    private const string ExistsCode = "endpoint-exists";

    /// <summary>Returns the error of a takeover that would add an endpoint, or null.</summary>
    /// <param name="live">The resource ids of the service's approved endpoints.</param>
    public static SettingError? RefuseSecond(AzurePlan plan, ImmutableArray<string> live) =>
        plan.Platform.Network.Subnet is { } subnet && !live.IsEmpty
            ? new(SubnetSetting, subnet, $"{DescribeOverwrite(live)}. Remove `subnet` and `dnsZone`, and the service keeps its endpoint") { Code = ExistsCode }
            : null;

    /// <summary>Guards every update of such a service. After the takeover, a second endpoint gets only a warning, because it may have another zone.</summary>
    /// <exception cref="RunException">The update would leave the service without a working endpoint.</exception>
    public static async Task GuardAsync(AzurePlan plan, ImmutableArray<string> live, InvokeOptions queries)
    {
        if (plan.ExistingId is null)
            return;
        var ending = $"/resourceGroups/{plan.GroupName}/providers/Microsoft.Network/privateEndpoints/{plan.EndpointName}";
        var hasPlannedName = live.Any(id => id.EndsWith(ending, StringComparison.OrdinalIgnoreCase));
        if (plan.Platform.Network.Subnet is not null && !live.IsEmpty && !hasPlannedName)
            AdviceLog.Write(new SettingAdvice($"{plan.Deployment}.{SubnetSetting}", $"{DescribeOverwrite(live)} [{ExistsCode}]", IsWarning: true));
        if (plan.ProvidesAccess)
            return;

        if (live.IsEmpty)
            Refuse(plan, $"the service has no approved private endpoint, so no client could reach it; set `{SubnetSetting}`, or `publicAccess: true`");
        if (hasPlannedName && await IsCreatedByStackAsync(plan, queries))
        {
            Refuse(plan, $"this update would delete the stack's private endpoint {plan.EndpointName}, and the service's DNS record with it; "
                + $"restore `{SubnetSetting}`");
        }
    }

    /// <summary>Returns the endpoint that has the planned name, or null.</summary>
    public static Task<GetPrivateEndpointResult?> FindAsync(AzurePlan plan, InvokeOptions queries)
    {
        var query = new GetPrivateEndpointArgs { PrivateEndpointName = plan.EndpointName, ResourceGroupName = plan.GroupName };
        return AzureChanges.FindAsync(plan.EndpointName, () => GetPrivateEndpoint.InvokeAsync(query, queries));
    }

    private static string DescribeOverwrite(ImmutableArray<string> live) =>
        $"the service already has the private endpoint {string.Join(", ", live)}. A second endpoint in the same DNS zone would overwrite its record";

    // An endpoint from before the takeover may have the same name.
    private static async Task<bool> IsCreatedByStackAsync(AzurePlan plan, InvokeOptions queries) =>
        (await FindAsync(plan, queries))?.Tags is { } tags && Takeover.IsOwned(tags, plan);

    private static void Refuse(AzurePlan plan, string message) =>
        plan.ThrowIfErrors([new SettingError("platform.network", Found: null, message) { Code = "endpoint-needed" }]);
}
