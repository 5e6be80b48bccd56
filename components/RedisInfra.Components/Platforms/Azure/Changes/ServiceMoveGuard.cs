using Pulumi;
using Pulumi.AzureNative.Resources;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>
/// Refuses an update that gives the service another name or group, which replaces it. The default name depends on the region, so the other guards
/// would look for the new name and find nothing.
/// </summary>
internal static class ServiceMoveGuard
{
    /// <param name="previous">The deployment after the last successful update. Null if it is new or unknown.</param>
    /// <exception cref="RunException">The previous service still exists, and the update would replace it.</exception>
    public static async Task CheckAsync(AzurePlan plan, RunningDeployment? previous, IServiceReader reader)
    {
        if (previous is null || ServiceLocator.Of(previous) is not { } was || was.IsSameAs(plan.Locator))
        {
            return;
        }

        if (await reader.FindRegionAsync(was) is not { } region)
        {
            return;
        }

        var (path, found) = ChangedSetting(plan, was, region);
        var message = $"the service is {was.Name}, in {AzureChanges.RegionName(region)} and the resource group {was.Group}. This change would replace it with an empty service, "
            + $"{plan.ServiceName} in {plan.GroupName}; restore the previous value. To make this change, create a second deployment, move the data, then remove this deployment (A14)";
        plan.ThrowIfErrors([new SettingError(path, found, message) { Code = "service-replacement" }]);
    }

    /// <summary>Refuses to name the group that the deployment created as an existing one. Pulumi would delete that group, and Azure deletes the service with it.</summary>
    /// <exception cref="RunException">The group has this deployment's tag.</exception>
    public static async Task CheckOwnGroupAsync(AzurePlan plan, InvokeOptions queries)
    {
        if (plan.Platform.ResourceGroup is not { } name || !name.Value.Equals(AzurePlan.DefaultGroupOf(plan.ServiceName), StringComparison.OrdinalIgnoreCase))
        {
            return;
        }

        var group = await AzureChanges.FindAsync(name, () => GetResourceGroup.InvokeAsync(new() { ResourceGroupName = name }, queries));
        if (group?.Tags?.GetValueOrDefault(AzureTags.DeploymentTag) == plan.Deployment)
        {
            var message = "this deployment created that group. As an existing group it would leave the stack, so Pulumi would delete it with the service; remove this setting. "
                + $"To manage the group yourself, remove `{plan.Deployment}-group` from Pulumi's state, and remove the group's tag `{AzureTags.DeploymentTag}` (A14)";
            plan.ThrowIfErrors([new SettingError("platform.resourceGroup", name, message) { Code = "service-replacement" }]);
        }
    }

    private static (string Path, string? Found) ChangedSetting(AzurePlan plan, ServiceLocator was, string region)
    {
        if (!AzureChanges.SameRegion(region, plan.Platform.Location))
        {
            return ("platform.location", plan.Platform.Location);
        }

        // The default group is named after the service, so it changes with the name.
        var group = new ServiceLocator(plan.Platform.ResourceGroup ?? AzurePlan.DefaultGroupOf(was.Name), was.Name);
        return group.IsSameAs(was) ? ("platform.name", plan.Platform.Name) : ("platform.resourceGroup", plan.Platform.ResourceGroup);
    }
}
