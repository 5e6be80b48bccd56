using Pulumi;
using RedisInfra.Components;
using RedisInfra.Stacks;

namespace RedisInfra.PulumiSample;

/// <summary>Deploys a stack file's settings through the other entry points, so that one test can compare all of them.</summary>
internal static class StackFileEntries
{
    /// <summary>Calls <c>OfStack</c> without <c>StackProgram</c>, and exports its outputs.</summary>
    public static IDictionary<string, object?> OfStack()
    {
        var stack = RedisDeployments.OfStack();
        if (stack.ByName.GetValueOrDefault("cache") is { } cache)
            BareComponent.AddDependents(cache, new Config("sample"));
        return stack.Outputs;
    }

    /// <summary>Constructs a component for each deployment, as a user's own program does.</summary>
    public static IDictionary<string, object?> Components()
    {
        var config = new Config("redisinfra");
        var values = StackConfig.Keys
            .Where(key => config.Get(key) is not null)
            .ToDictionary(key => $"redisinfra:{key}", config.Require, StringComparer.Ordinal);
        var stack = StackConfig.Read(values, Directory.GetCurrentDirectory(), Deployment.Instance.StackName);
        foreach (var deployment in stack.Deployments)
        {
            _ = new Redis(deployment.Name, new()
            {
                Topology = deployment.Topology,
                Platform = deployment.Platform,
                Settings = deployment.ToArgs().Settings,
                Confirm = stack.Confirm.GetValueOrDefault(deployment.Name),
                Production = stack.Environment == StackEnvironment.Production,
            });
        }

        return new Dictionary<string, object?>();
    }
}
