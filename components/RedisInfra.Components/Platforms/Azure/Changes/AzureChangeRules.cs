using Pulumi;
using RedisInfra.Verification;

namespace RedisInfra.Components.Azure;

/// <summary>The guards that compare a planned service with what Azure has.</summary>
/// <param name="Queries">Selects the provider through which Azure is read. It must be the one that deploys the service.</param>
internal sealed record AzureChangeRules(AzurePlan Plan, InvokeOptions Queries) : PlatformChangeRules
{
    public override async Task<PreflightResult> CheckAsync(PreflightRequest request, DeploymentUpdate update, KeyCensus? counted)
    {
        await GuardAsync(update);
        return request.InspectsHosts && await Plan.Platform.ReaderOf(Plan, Queries).FindLossAsync() is { } loss ? new() { Losses = [loss] } : new();
    }

    /// <param name="update">Null under mocks.</param>
    /// <exception cref="RunException">A guard refuses the update, or Azure cannot be read.</exception>
    public async Task GuardAsync(DeploymentUpdate? update)
    {
        if (Plan.Platform.Engine.IsLive)
            Plan.ThrowIfErrors(SampleValues.Errors("platform", Plan.Platform));
        if (Plan.Platform.Network.Subnet is { } subnet)
            await new EndpointNetwork(Plan, subnet, Queries).GuardAsync();
        var reader = Plan.Platform.ReaderOf(Plan, Queries);

        // Skip the move guard for an update that starts empty, such as a change of platform, because the user has already confirmed it.
        await ServiceMoveGuard.CheckAsync(Plan, update is { StartsEmpty: false } ? update.Previous?.Remembered : null, reader);
        if (await reader.CheckChangeAndFindIdAsync() is { } id)
        {
            await ServiceMoveGuard.CheckOwnGroupAsync(Plan, Queries);
            await new AzureLock(Plan).GuardAsync(id, Queries);
        }
    }
}
