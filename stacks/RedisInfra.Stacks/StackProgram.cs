using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The Pulumi program that <c>pulumi up</c> runs for a stack file.</summary>
public static class StackProgram
{
    // The programs that Run has started, because one process may run several.
    private static readonly ConditionalWeakTable<DeploymentInstance, object> s_started = [];

    /// <summary>
    /// Calls <paramref name="define"/>, whose <c>OfStack</c> then also checks the hosts. Adds the outputs <c>verification</c> and <c>verifiedDrills</c>,
    /// which hold the results of the checks, drills and workloads. A failure of those fails the update.
    /// </summary>
    /// <param name="define"><see cref="RedisDeployments.OfStack()"/>, or a method that calls it and adds its own resources.</param>
    /// <returns>The process exit code.</returns>
    public static Task<int> RunAsync(Func<RedisDeployments> define) => Deployment.RunAsync(() => Run(define));

    /// <summary>Does the same as <see cref="RunAsync"/>, inside a Pulumi deployment that is already running.</summary>
    /// <returns>The stack's outputs.</returns>
    /// <exception cref="RunException">The configuration is invalid, a guard refuses the change, or a host lacks a prerequisite.</exception>
    public static IDictionary<string, object?> Run(Func<RedisDeployments> define)
    {
        s_started.AddOrUpdate(Deployment.Instance, define);
        var stack = define();
        stack.Verification!.AddTo(stack.Outputs);
        LongOutputs.Collapse(stack.Outputs);
        return stack.Outputs;
    }

    /// <summary>Parses the JSON of the stack output <c>targets</c>.</summary>
    public static ImmutableArray<RunningDeployment> ReadTargets(string targets)
    {
        var jsonByName = JsonSerializer.Deserialize<Dictionary<string, string>>(targets) ?? [];
        return [.. jsonByName.Values.Select(json => RunningDeployment.FromJson(json ?? "null") ?? throw new JsonException("a deployment is null"))];
    }

    /// <summary>Whether <see cref="Run"/> has started the program. It promises checks of the hosts and the cluster, also under mocks.</summary>
    internal static bool IsRunning => s_started.TryGetValue(Deployment.Instance, out _);

    /// <summary>Reads and validates the configuration of the stack that is being deployed.</summary>
    /// <exception cref="SettingsException">The configuration is invalid.</exception>
    internal static StackConfig Load(ProgramEngine engine, ProgramReferences? references)
    {
        var (directory, stack) = (PulumiCli.ProjectDirectory(), Deployment.Instance.StackName);
        if (engine.IsLive)
        {
            StackFileLayout.CheckUnderPulumi(directory, stack);
        }

        return new StackConfigReader(directory, stack, asksMachine: engine.IsLive || engine.IsEmbedded, references) { Engine = engine }.Read(ProgramConfig.Read());
    }
}
