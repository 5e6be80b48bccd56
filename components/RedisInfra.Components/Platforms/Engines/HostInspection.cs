using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Pulumi;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>Lets the program read the state of a platform, which the Pulumi engine cannot do for a Command.</summary>
internal static class HostInspection
{
    private const string MissingResource = "no-such-resource";

    private static readonly ConditionalWeakTable<DeploymentInstance, Task<bool>> s_hasEngine = [];

    /// <summary>Whether a real Pulumi engine runs this program. A unit test with mocks must not touch any host. The first use waits for the engine's answer.</summary>
    public static bool IsEnabled => HasEngine.GetAwaiter().GetResult();

    /// <summary>Whether the program is known to run against mocks, which answer at once. It never waits.</summary>
    public static bool IsKnownToBeMocked => HasEngine is { IsCompleted: true, Result: false };

    /// <inheritdoc cref="IsEnabled"/>
    public static Task<bool> HasEngine => s_hasEngine.GetValue(Deployment.Instance, AskEngineAsync);

    /// <summary>Runs a shell command. Returns its trimmed standard output if it succeeds, and its error output if it fails.</summary>
    public static Task<(bool Succeeded, string Text)> RunAsync(string command) => RunAsync(ProcessRequest.Of(command));

    /// <summary>Runs a program. Returns its trimmed standard output if it succeeds, and its error output if it fails.</summary>
    public static async Task<(bool Succeeded, string Text)> RunAsync(ProcessRequest request)
    {
        var result = await ProcessRunner.CaptureAsync(request);
        return (result.Succeeded, (result.Succeeded ? result.Output : result.Error).Trim());
    }

    /// <summary>Asks the engine for a resource that this update has registered.</summary>
    public static Task<ImmutableDictionary<string, object>> ReadResourceAsync(DeploymentInstance program, string urn) => program.InvokeAsync<ImmutableDictionary<string, object>>(
        "pulumi:pulumi:getResource", new DictionaryInvokeArgs(ImmutableDictionary<string, object?>.Empty.Add("urn", urn)));

    /// <summary>Returns false once the update has ended.</summary>
    public static async Task<bool> IsEngineRunningAsync(DeploymentInstance program) =>
        (await AskForMissingResourceAsync(program))?.Message.Contains(MissingResource, StringComparison.Ordinal) != false;

    // The SDK does not say whether it is mocked, and the environment says nothing in an inline program or a component provider. But the SDK's mock
    // monitor answers this function itself, with an error that no engine gives. Any other answer turns the guards on.
    private static async Task<bool> AskEngineAsync(DeploymentInstance program) =>
        !(await AskForMissingResourceAsync(program) is InvalidOperationException e && e.Message.StartsWith("Unknown resource", StringComparison.Ordinal));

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
}
