using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The program of a stack: what `pulumi up` runs.</summary>
public static class StackProgram
{
    /// <summary>
    /// Checks the hosts, registers the resources of <paramref name="define"/>, and verifies the deployments. A deployment that changed also gets the
    /// configured drills and workloads. A failure fails the update. The outputs <c>verification</c> and <c>verifiedDrills</c> hold the results.
    /// </summary>
    /// <param name="define"><see cref="RedisDeployments.OfStack"/>, or a method that calls it and has resources of its own.</param>
    /// <returns>The process' exit code.</returns>
    public static Task<int> RunAsync(Func<RedisDeployments> define) => Deployment.RunAsync(() => Run(define));

    /// <summary>As <see cref="RunAsync"/>, within a deployment that runs already.</summary>
    /// <returns>The stack's outputs.</returns>
    /// <exception cref="RunException">Settings that can't be accepted, or hosts that lack something.</exception>
    public static IDictionary<string, object?> Run(Func<RedisDeployments> define)
    {
        var config = Load();
        Refuse(config.CheckHosts);
        Refuse(config.CheckCluster);
        var stack = define();
        var previous = PreviousUpdate.ReadAsync();
        _ = Output.Create(ChangeLog.WriteAsync(config, previous)); // the SDK waits for the task of every output
        PostDeployment.AddOutputs(config, stack, previous);
        LongOutputs.Collapse(stack.Outputs);
        return stack.Outputs;
    }

    /// <summary>What `targets` holds.</summary>
    public static ImmutableArray<RunningDeployment> ReadTargets(string targets) =>
        [.. JsonSerializer.Deserialize<Dictionary<string, string>>(targets)!.Values.Select(RunningDeployment.FromJson)];

    internal static StackConfig Load()
    {
        var config = new Config("redisinfra");
        var values = StackConfig.Keys.Select(key => (Key: $"redisinfra:{key}", Value: config.Get(key)))
            .Where(v => v.Value is not null)
            .ToDictionary(v => v.Key, v => v.Value!, StringComparer.Ordinal);
        var deployment = Pulumi.Deployment.Instance;
        if (string.IsNullOrEmpty(deployment.RootDirectory) && HostInspection.IsEnabled)
        {
            throw new RunException($"this Pulumi CLI is too old. Install version {PulumiCli.MinimumVersion} or later: {PulumiCli.Download} [pulumi-too-old]");
        }

        StackConfig? read = null;
        Refuse(() => read = StackConfig.Read(values, deployment.RootDirectory, deployment.StackName));
        return read!;
    }

    // Pulumi shows a RunException's words alone, anything else with a stack trace.
    private static void Refuse(Action action)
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
