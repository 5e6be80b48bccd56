using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>The values of the running program's secret references. Messages name the value that they found, and Pulumi hides only secret configuration.</summary>
internal static class SecretTexts
{
    private static readonly ConditionalWeakTable<DeploymentInstance, ConcurrentBag<string>> s_ofPrograms = [];

    private static ConcurrentBag<string> OfProgram => s_ofPrograms.GetOrCreateValue(Deployment.Instance);

    public static void Add(IEnumerable<string> texts)
    {
        foreach (var text in texts)
            OfProgram.Add(text);
    }

    public static string Hide(string message) => OfProgram.OrderByDescending(text => text.Length)
        .Aggregate(message, (hidden, text) => hidden.Replace(text, "[secret]", StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the same exception if its message has no secret.</summary>
    public static RunException Hide(RunException refusal) => Hide(refusal.Message) is var hidden && hidden != refusal.Message ? new(hidden) : refusal;
}
