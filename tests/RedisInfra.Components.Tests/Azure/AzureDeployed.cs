using System.Collections.Immutable;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests.Azure;

/// <summary>A component on Azure and the graph that it registered.</summary>
internal sealed record AzureDeployed(Redis Redis, AzureMocks Mocks, ImmutableArray<Resource> Resources, RecordedOptions Options)
{
    /// <param name="previous">The deployment in the stack's previous outputs.</param>
    public static async Task<AzureDeployed> Of(
        RedisTopology topology,
        RedisSettings settings,
        AzurePlatform platform,
        bool preview = false,
        Action<AzureMocks>? prepare = null,
        RunningDeployment? previous = null)
    {
        Redis? redis = null;
        var mocks = new AzureMocks(preview);
        prepare?.Invoke(mocks);
        var options = new RecordedOptions();
        var args = new RedisArgs { Topology = topology, Platform = platform, Settings = settings };
        CheckedUpdate? passed = null;
        if (previous is not null)
        {
            var request = new PreflightRequest(new(RecordOwner.Pulumi, "project", "test"), [Planned.Of("orders", topology, platform, settings).Describe()])
            {
                Memory = new([previous], ImmutableDictionary<string, ImmutableDictionary<string, string>>.Empty),
            };
            var update = (await new Preflight(request).RunAsync()).Updates.Single();
            passed = new(update, Task.CompletedTask, request, Source: null!);
        }

        var resources = await Deployment.TestAsync(
            mocks,
            new TestOptions { IsPreview = preview },
            () =>
            {
                var resolver = new DeploymentResolver(Deployment.Instance.StackName, ProgramEngine.Detect(), ComponentEnvironment.Of(argument: null));
                redis = passed is null
                    ? new Redis("orders", args, options.ForComponent())
                    : new Redis(new(resolver.Resolve("orders", args, ResolvedReferences.None), passed, secrets: null, options.ForComponent()));
            });
        return new AzureDeployed(redis!, mocks, resources, options);
    }

    /// <summary>Returns the message with which an update is refused, and checks that it registered nothing on Azure.</summary>
    public static async Task<string> RefusalOf(
        RedisTopology topology, RedisSettings settings, AzurePlatform platform, Action<AzureMocks> prepare, RunningDeployment? previous = null)
    {
        AzureMocks? mocks = null;
        var error = await Assert.ThrowsAsync<RunException>(() => Of(topology, settings, platform, preview: false, m => prepare(mocks = m), previous));
        Assert.DoesNotContain(mocks!.Resources, r => r.Type!.StartsWith("azure-native:", StringComparison.Ordinal));
        return error.Message;
    }
}
