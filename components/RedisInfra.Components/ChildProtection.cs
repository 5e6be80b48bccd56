using Pulumi;

namespace RedisInfra.Components;

/// <summary>Keeps a component's <c>Protect</c> option from the resources that ordinary updates delete. Otherwise a protected deployment could not be changed.</summary>
internal static class ChildProtection
{
    /// <summary>Returns a copy of the component's options. The user's transformations run afterwards, so they can still protect any child.</summary>
    /// <param name="runsGuards">Whether the guards run after the component is registered. A refused name is then in the state, and a revert must delete it.</param>
    public static ComponentResourceOptions AddTo(ComponentResourceOptions? options, RedisPlatform platform, bool runsGuards)
    {
        var protectsOnlyChildren = runsGuards && (options?.Protect ?? (options?.Parent is { } parent && SdkInternals.ProtectOf(parent) is true));
        ResourceTransformationResult? Transform(ResourceTransformationArgs child)
        {
            // A rotation or a renewal removes the generated passwords and certificates of earlier generations.
            if (child.Resource.GetResourceType().Split(':')[0] is "random" or "tls" || platform.IsReplacedByUpdates(child.Resource))
                child.Options.Protect ??= false;
            else if (protectsOnlyChildren && child.Resource is Redis)
                child.Options.Protect = false;
            else if (protectsOnlyChildren && child.Options.Parent is Redis)
                child.Options.Protect ??= true;
            return new(child.Args, child.Options);
        }

        return ComponentResourceOptions.Merge(new() { ResourceTransformations = { Transform } }, options);
    }
}
