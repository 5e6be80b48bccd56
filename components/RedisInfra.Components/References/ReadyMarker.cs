using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Random;

namespace RedisInfra.Components;

/// <summary>
/// Registers the child <c>NAME-ready</c>. <c>DependsOn = component</c> waits only for the custom resources that exist by then, so this one exists at
/// once and depends on the others.
/// </summary>
internal static class ReadyMarker
{
    // Its value is not used. A provider would need no plugin, but `--target` cannot leave a provider out.
    public static Resource Register(Resource component, Output<ImmutableArray<Resource>> children)
    {
        var options = OptionsIn(component);
        options.DependsOn = children;

        // A program for Azure has no other reason to pass a `random` provider.
        if (IsDefaultProviderDisabled() && SdkInternals.InheritedProvider(component, "random:index/randomId:RandomId") is null)
            options.Provider = new Pulumi.Random.Provider($"{NameIn(component)}-provider", new(), OptionsIn(component));
        return new RandomId(NameIn(component), new() { ByteLength = 1 }, options);
    }

    /// <summary>Returns a value for <c>DependsOn</c> that holds a resource back until the task ends, and adds no dependency to the state.</summary>
    public static Output<ImmutableArray<Resource>> NothingUntil(Task task)
    {
        async Task<ImmutableArray<Resource>> WaitAsync()
        {
            await task;
            return [];
        }

        return Output.Create(WaitAsync());
    }

    /// <summary>Keeps the marker that earlier releases registered. A user's transformation may have protected it, so Pulumi could not delete it.</summary>
    public static void KeepReleased(Resource component, ReferenceSet references, GuardedResources guarded)
    {
        if (references.IsFromEarlierRelease)
            guarded.Add(new ProviderResource("pulumi", NameIn(component), ResourceArgs.Empty, OptionsIn(component)));
    }

    private static string NameIn(Resource component) => $"{component.GetResourceName()}-ready";

    private static CustomResourceOptions OptionsIn(Resource component) => new() { Parent = component, Protect = false };

    private static bool IsDefaultProviderDisabled()
    {
        try
        {
            var packages = JsonSerializer.Deserialize<string?[]>(new Config("pulumi").Get("disable-default-providers") ?? "[]") ?? [];
            return packages.Any(package => package?.Trim() is "*" or "random");
        }
        catch (JsonException)
        {
            return false; // the engine takes an empty text for an empty list, and reports any other
        }
    }
}
