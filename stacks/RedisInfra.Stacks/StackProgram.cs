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
    // The update of each running program, because one process may run several.
    private static readonly ConditionalWeakTable<DeploymentInstance, StackUpdate> s_updates = [];

    /// <summary>
    /// Runs the preflight, checks the hosts, registers the resources of <paramref name="define"/>, and verifies the deployments. A deployment that changed also gets the
    /// configured drills and workloads. A failure fails the update. The outputs <c>verification</c> and <c>verifiedDrills</c> hold the results.
    /// </summary>
    /// <param name="define"><see cref="RedisDeployments.OfStack"/>, or a method that calls it and adds its own resources.</param>
    /// <returns>The process exit code.</returns>
    public static Task<int> RunAsync(Func<RedisDeployments> define) => Deployment.RunAsync(() => Run(define));

    /// <summary>Does the same as <see cref="RunAsync"/>, inside a Pulumi deployment that is already running.</summary>
    /// <returns>The stack's outputs.</returns>
    /// <exception cref="RunException">The configuration is invalid, a guard refuses the change, or a host lacks a prerequisite.</exception>
    public static IDictionary<string, object?> Run(Func<RedisDeployments> define)
    {
        var config = Load();
        ReportSettingErrors(config.CheckCluster);
        var update = StackUpdate.Guard(config, () => ReportSettingErrors(config.CheckHosts));
        s_updates.AddOrUpdate(Deployment.Instance, update);
        var stack = define();
        new VerificationOutputs(config, update).AddTo(stack);
        LongOutputs.Collapse(stack.Outputs);
        return stack.Outputs;
    }

    /// <summary>Parses the JSON of the stack output <c>targets</c>.</summary>
    public static ImmutableArray<RunningDeployment> ReadTargets(string targets)
    {
        var jsonByName = JsonSerializer.Deserialize<Dictionary<string, string>>(targets) ?? [];
        return [.. jsonByName.Values.Select(json => RunningDeployment.FromJson(json ?? "null") ?? throw new JsonException("a deployment is null"))];
    }

    /// <summary>The update that <see cref="Run"/> has started. Null if the program registers its deployments without that method.</summary>
    internal static StackUpdate? CurrentUpdate => s_updates.TryGetValue(Deployment.Instance, out var update) ? update : null;

    /// <summary>Reads and validates the configuration of the stack that is being deployed.</summary>
    internal static StackConfig Load(DeploymentEngine engine = DeploymentEngine.Pulumi)
    {
        var (directory, stack) = (PulumiCli.ProjectDirectory(), Deployment.Instance.StackName);
        StackConfig? read = null;
        if (HostInspection.IsEnabled)
        {
            ReportSettingErrors(() => StackFileLayout.CheckUnderPulumi(directory, stack));
        }

        var asksMachine = HostInspection.IsEnabled || engine == DeploymentEngine.Embedded;
        ReportSettingErrors(() => read = new StackConfigReader(directory, stack, asksMachine).Read(ProgramConfig.Read()));
        return read!;
    }

    // Pulumi prints only the message of a RunException, but adds a stack trace to any other exception.
    private static void ReportSettingErrors(Action action)
    {
        try
        {
            action();
        }
        catch (SettingsException e)
        {
            throw new RunException(e.Message, e);
        }
    }
}
