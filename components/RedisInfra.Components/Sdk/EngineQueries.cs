using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Calls the engine's built-in functions, which the SDK uses itself but does not document, and interprets their errors.</summary>
internal static class EngineQueries
{
    private const string GetResource = "pulumi:pulumi:getResource";
    private const string MissingResource = "no-such-resource";

    /// <summary>Asks the engine for a resource that this update has registered.</summary>
    public static Task<ImmutableDictionary<string, object>> ReadResourceAsync(DeploymentInstance program, string urn) =>
        program.InvokeAsync<ImmutableDictionary<string, object>>(GetResource, Argument("urn", urn));

    /// <summary>Does the same as <see cref="ReadResourceAsync"/>, but the result is unknown if any of the resource's values is.</summary>
    public static Output<ImmutableDictionary<string, object>> ReadResource(string urn) =>
        Deployment.Instance.Invoke<ImmutableDictionary<string, object>>(GetResource, Argument("urn", urn));

    /// <summary>Reads any stack, without registering a resource.</summary>
    public static Task<ImmutableDictionary<string, object>> ReadStackAsync(string stack) =>
        Deployment.Instance.InvokeAsync<ImmutableDictionary<string, object>>("pulumi:pulumi:readStackOutputs", Argument("name", stack));

    /// <summary>Returns false once the update has ended.</summary>
    public static async Task<bool> IsEngineRunningAsync(DeploymentInstance program) =>
        (await AskForMissingResourceAsync(program))?.Message.Contains(MissingResource, StringComparison.Ordinal) != false;

    private static async Task<Exception?> AskForMissingResourceAsync(DeploymentInstance program)
    {
        try
        {
            await ReadResourceAsync(program, $"urn:pulumi:{program.StackName}::{program.ProjectName}::redisinfra:index:Probe::{MissingResource}");
            return null;
        }
        catch (Exception e)
        {
            return e;
        }
    }

    private static DictionaryInvokeArgs Argument(string name, string value) => new(ImmutableDictionary<string, object?>.Empty.Add(name, value));
}
