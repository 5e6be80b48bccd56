using Pulumi;
using Pulumi.AzureNative.ManagedIdentity;

namespace RedisInfra.Components.Azure;

/// <summary>
/// Keeps generated values known in the preview of an update, in which the provider knows only a resource's name and
/// region. Otherwise the preview would show a replacement of each role or credential that uses such a value.
/// </summary>
internal static class AzurePreview
{
    /// <summary>Reads a resource in a preview, unless it is new or replaced. Null in an update and under mocks.</summary>
    public static Output<T?>? Read<T>(ProgramEngine engine, CustomResource resource, Func<Task<T?>> find)
        where T : class =>
        Deployment.Instance.IsDryRun && engine.IsLive ? resource.Id.Apply(_ => OutputGuard.RunAsync(find)) : null;

    /// <summary>Returns the value that <see cref="Read"/> has found, or else the resource's output.</summary>
    public static Output<TValue> Keep<TFound, TValue>(Output<TValue> output, Output<TFound?>? found, Func<TFound, TValue?> select)
        where TFound : class =>
        found?.Apply(live => live is not null && select(live) is { } value ? Output.Create<TValue>(value) : output) ?? output;

    /// <summary>Returns the ids of a managed identity that the program creates.</summary>
    public static (Output<string> ClientId, Output<string> PrincipalId) IdsOf(
        ProgramEngine engine, UserAssignedIdentity identity, Output<string> group, Resource parent)
    {
        if (!Deployment.Instance.IsDryRun || !engine.IsLive)
            return (identity.ClientId, identity.PrincipalId);
        var found = Output.Tuple(group, identity.Name, identity.Id).Apply(t => OutputGuard.RunAsync(() => FindAsync(t.Item1, t.Item2, parent)));
        return (Keep(identity.ClientId, found, live => live.ClientId), Keep(identity.PrincipalId, found, live => live.PrincipalId));
    }

    private static Task<GetUserAssignedIdentityResult?> FindAsync(string group, string name, Resource parent) => AzureChanges.FindAsync(
        name, () => GetUserAssignedIdentity.InvokeAsync(new() { ResourceGroupName = group, ResourceName = name }, new() { Parent = parent }));
}
