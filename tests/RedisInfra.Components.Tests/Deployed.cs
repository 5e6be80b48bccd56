using System.Collections.Concurrent;
using System.Collections.Immutable;
using Pulumi;
using Pulumi.Testing;
using Pulumi.Utilities;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>A component and the graph that it registered.</summary>
/// <param name="Children">The component's descendants, each with its resource options.</param>
internal sealed record Deployed(
    Redis Redis, ImmutableArray<Resource> Resources, RecordingMocks Mocks, ImmutableArray<ResourceTransformationArgs> Children)
{
    public IEnumerable<string> Descendants => Children.Select(c => c.Resource.GetResourceName());

    public static async Task<Deployed> Of(
        RedisTopology topology,
        RedisSettings? settings = null,
        bool preview = false,
        string? password = null,
        RedisPlatform? platform = null,
        string name = "orders")
    {
        Redis? redis = null;
        var mocks = new RecordingMocks(preview);
        var children = new ConcurrentBag<ResourceTransformationArgs>();
        var resources = await Deployment.TestAsync(
            mocks,
            new TestOptions { IsPreview = preview },
            () =>
            {
                redis = new Redis(name, new RedisArgs
                {
                    Topology = topology,
                    Platform = platform ?? new LocalPlatform { Directory = "/nodes" },
                    Settings = password is null ? settings ?? new() : (settings ?? new()) with { Auth = (settings?.Auth ?? new()) with { Password = Output.CreateSecret(password) } },
                }, new ComponentResourceOptions
                {
                    // Only a component's descendants see its transformations.
                    ResourceTransformations =
                    {
                        args =>
                        {
                            children.Add(args);
                            return null;
                        },
                    },
                });
            });
        return new Deployed(redis!, resources, mocks, [.. children]);
    }

    public static Task<T> Value<T>(Output<T> output) => OutputUtilities.GetValueAsync(output);
}
