using System.Collections.Immutable;
using Pulumi;
using Pulumi.Utilities;

namespace RedisInfra.Components;

/// <summary>
/// An empty child that makes Pulumi refuse to delete a protected deployment. No guard runs once <c>new Redis(...)</c> is removed from a program, so the
/// refusal must be in Pulumi's state. This resource depends on the nodes, so the engine reaches it before them, even without a preview.
/// </summary>
internal sealed class DeletionGuard : ComponentResource
{
    /// <param name="bootstrapped">An output that depends on the deployment's nodes.</param>
    public DeletionGuard(Redis redis, Output<string> bootstrapped, ComponentResourceOptions? options)
        : base("redisinfra:index:DeletionGuard", $"{redis.GetResourceName()}-deletion-guard", new ComponentResourceOptions
        {
            Parent = redis,
            DependsOn = Output.Create(DependenciesAsync(bootstrapped)),
            Protect = Applies(redis.Args) && redis.Args.Confirm != Confirmation.Unprotect ? true : null,
        })
    {
        // Wrappers and the SDK's provider host pass `Protect = false` by default, so it does not show an intent.
        if (Applies(redis.Args) && redis.Args.Confirm == Confirmation.Unprotect)
            Log.Warn($"{redis.GetResourceName()}: after this update, `Production` no longer keeps Pulumi from deleting the deployment. If it stays, remove `Confirm` [unprotected]");
        else if (Applies(redis.Args) && options?.Protect == false)
            Log.Info($"{redis.GetResourceName()}: `Protect = false` does not unprotect a production deployment. To delete it, set `Confirm = \"{Confirmation.Unprotect}\"` [still-protected]");
        RegisterOutputs();
    }

    public static bool Applies(RedisArgs args) => args is { Production: true, Platform.HasProtectSetting: false };

    private static async Task<ImmutableArray<Resource>> DependenciesAsync(Output<string> output) => [.. await OutputUtilities.GetDependenciesAsync(output)];
}
