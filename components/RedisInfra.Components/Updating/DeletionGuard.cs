using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// An empty child that makes Pulumi refuse to delete any part of a protected component. No code of ours runs once the component is removed from a
/// program, so the refusal must be in Pulumi's state.
/// </summary>
/// <remarks>
/// Without a preview, the engine deletes everything that no protected resource depends on. So this resource depends on all the others. They cannot
/// all be protected themselves, because ordinary updates replace and remove them. It cannot depend on childless <see cref="StoredOutputs"/>: the SDK
/// drops a <c>DependsOn</c> on an empty component, and with <c>DeletedWith</c> an alias corrupts the state of some engines.
/// </remarks>
internal sealed class DeletionGuard : ComponentResource
{
    /// <summary>Registers a guard that is protected if one of the component's children is.</summary>
    public DeletionGuard(Resource component, GuardedResources guarded)
        : this(component, guarded, needsConfirm: false, isConfirmed: false)
    {
    }

    private DeletionGuard(Resource component, GuardedResources guarded, bool needsConfirm, bool isConfirmed)
        : base("redisinfra:index:DeletionGuard", $"{component.GetResourceName()}-deletion-guard", OptionsOf(component, guarded, needsConfirm && !isConfirmed))
    {
        _ = new DeletionRemedy(this, needsConfirm);
        RegisterOutputs();
    }

    /// <summary>Registers the guard of a deployment in a user's program, whose removal no stack file's guards cover.</summary>
    public static void RegisterForProgram(Redis redis, GuardedResources guarded, ComponentResourceOptions? options)
    {
        var isLifted = redis.Resolved.Confirm == Confirmation.Unprotect;
        _ = new DeletionGuard(redis, guarded, Applies(redis.Resolved), isLifted);

        // Wrappers and the SDK's provider host pass `Protect = false` by default, so it does not show an intent.
        if (Applies(redis.Resolved) && isLifted)
            Log.Warn($"{redis.GetResourceName()}: after this update, Pulumi may delete the deployment. If it stays, remove `Confirm` [unprotected]");
        else if (Applies(redis.Resolved) && options?.Protect == false)
            Log.Info($"{redis.GetResourceName()}: `Protect = false` does not unprotect this deployment. To delete it, set `Confirm = \"{Confirmation.Unprotect}\"` [still-protected]");
    }

    /// <summary>Whether a deletion needs <see cref="RedisArgs.Confirm"/>: in production, and wherever it would delete the data.</summary>
    public static bool Applies(ResolvedDeployment deployment) =>
        !deployment.Platform.HasProtectSetting && (deployment.Production.IsProduction || !deployment.Platform.RetainsData);

    // Lifting the protection must not wait for the verification, or a broken deployment could never be deleted.
    private static ComponentResourceOptions OptionsOf(Resource component, GuardedResources guarded, bool protect) =>
        protect || guarded.HasProtectedChild
            ? new() { Parent = component, DependsOn = Output.Create(guarded.CollectAsync()), Protect = true }
            : new() { Parent = component, DependsOn = guarded.Children };
}
