using Pulumi;
using RedisInfra.Stacks;

namespace RedisInfra.PulumiSample;

/// <summary>Deploys a stack file from a user's own program.</summary>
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
}
