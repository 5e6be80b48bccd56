using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Components.Tests.Azure;
using RedisInfra.Engine.Core;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Contract;

/// <summary>What the Pulumi program registers and outputs for a configuration, against mocks.</summary>
/// <param name="Urns">Each resource's URN after the stack and the project: its parents' types, its type and its name.</param>
internal sealed record RecordedProgram(ImmutableArray<string> Urns, IReadOnlyCollection<MockResourceArgs> Resources, JsonObject Outputs)
{
    /// <param name="config">The values under <c>redisinfra:</c>, as JSON.</param>
    public static Task<RecordedProgram> RunAsync(string config)
    {
        var mocks = new Testing.RecordingMocks();
        return RunAsync(config, mocks, mocks.Resources, preview: false);
    }

    /// <param name="preview">Whether values that only Azure knows stay unknown.</param>
    public static Task<RecordedProgram> RunOnAzureAsync(string config, bool preview)
    {
        var mocks = new AzureMocks(preview);
        return RunAsync(config, mocks, mocks.Resources, preview);
    }

    public static async Task<RecordedProgram> RunAsync(string config, IMocks mocks, IReadOnlyCollection<MockResourceArgs> resources, bool preview)
    {
        var stack = await WithConfigAsync(config, async () =>
            (await Deployment.TestAsync<RecordingStack>(mocks, Options(preview))).OfType<RecordingStack>().Single());
        var parents = stack.Parents;
        string Types(Resource resource) =>
            parents[resource] is { } parent and not Stack ? $"{Types(parent)}${resource.GetResourceType()}" : resource.GetResourceType();

        return new(
            [.. parents.Keys.Where(resource => resource is not Stack).Select(resource => $"{Types(resource)}::{resource.GetResourceName()}")],
            resources,
            (await OutputTree.UnwrapAsync(stack.Outputs)).Plain);
    }

    /// <summary>Returns the names of the outputs of a preview of the whole program, which has more than <see cref="RedisDeployments.Outputs"/>.</summary>
    public static Task<ICollection<string>> TopLevelOutputsAsync(string config) => WithConfigAsync(config, async () =>
        (await Deployment.TestAsync(new AzureMocks(preview: true), Options(preview: true), () => StackProgram.Run(RedisDeployments.OfStack))).Item2.Keys);

    private static TestOptions Options(bool preview) =>
        new() { ProjectName = "redisinfra", StackName = "dev", RootDirectory = "/project", IsPreview = preview };

    private static async Task<T> WithConfigAsync<T>(string config, Func<Task<T>> run)
    {
        var values = JsonNode.Parse(config)!.AsObject().ToDictionary(value => $"redisinfra:{value.Key}", value => value.Value!.ToJsonString());
        Environment.SetEnvironmentVariable("PULUMI_CONFIG", JsonSerializer.Serialize(values));
        try
        {
            return await run();
        }
        finally
        {
            Environment.SetEnvironmentVariable("PULUMI_CONFIG", null);
        }
    }

    /// <summary>Records parents with a transformation, because the URNs that mocks make leave out the parents' types.</summary>
    private sealed class RecordingStack : Stack
    {
        public RecordingStack()
            : this(new ConcurrentDictionary<Resource, Resource?>())
        {
        }

        private RecordingStack(ConcurrentDictionary<Resource, Resource?> parents)
            : base(new StackOptions { ResourceTransformations = { RecordInto(parents) } }) =>
            (Parents, Outputs) = (parents, RedisDeployments.OfStack().Outputs);

        public IReadOnlyDictionary<Resource, Resource?> Parents { get; }

        public IDictionary<string, object?> Outputs { get; }

        private static ResourceTransformation RecordInto(ConcurrentDictionary<Resource, Resource?> parents) => args =>
        {
            parents[args.Resource] = args.Options.Parent;
            return null;
        };
    }
}
