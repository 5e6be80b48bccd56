using System.Collections.Concurrent;
using System.Collections.Immutable;
using Pulumi;
using Pulumi.Utilities;

namespace RedisInfra.Components;

/// <summary>Collects the resources that must survive a refused deletion of a component, for its <see cref="DeletionGuard"/>.</summary>
internal sealed class GuardedResources
{
    private readonly ConcurrentQueue<Output<ImmutableArray<Resource>>> _pending = new();
    private readonly List<ResourceTransformationArgs> _children = [];

    /// <summary>Whether Pulumi would refuse to delete one of the children.</summary>
    public bool HasProtectedChild => _children.Exists(child => SdkInternals.ProtectOf(child.Resource) ?? child.Options.Protect ?? false);

    /// <summary>The children that do not wait for the verification.</summary>
    public ImmutableArray<Resource> Children => [.. _children.Select(child => child.Resource)];

    public void AddChild(ResourceTransformationArgs child)
    {
        _children.Add(child);
        Add(child.Resource);
    }

    public void Add(Resource resource) => Add(Output.Create(ImmutableArray.Create(resource)));

    /// <param name="resources">Must be known in every preview.</param>
    public void Add(Output<ImmutableArray<Resource>> resources) => _pending.Enqueue(resources);

    /// <summary>Waits until the resources are registered. The result includes those that the program adds meanwhile.</summary>
    public async Task<ImmutableArray<Resource>> CollectAsync()
    {
        var all = new List<Resource>();
        while (_pending.TryDequeue(out var next))
        {
            var resources = await OutputUtilities.GetValueAsync(next);
            await Task.WhenAll(resources.Select(resource => OutputUtilities.GetValueAsync(resource.Urn)));
            all.AddRange(resources);
        }

        return [.. all];
    }
}
