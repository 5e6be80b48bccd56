using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>An engine's saved state of a stack. It locates the deployment records, and is the fallback if a record is missing.</summary>
/// <param name="Deployments">The stack output <c>targets</c>.</param>
/// <param name="Settings">The stack output <c>settings</c>: the stack file's values, by deployment and path.</param>
internal sealed record EngineMemory(
    ImmutableArray<RunningDeployment> Deployments, ImmutableDictionary<string, ImmutableDictionary<string, string>> Settings)
{
    /// <summary>What a component was last deployed as, by its current name. It follows aliases, and is empty for a stack file and for a new component.</summary>
    public ImmutableDictionary<string, DeploymentOrigin> Origins { get; init; } = [];

    /// <summary>The deployments that an update with this state has begun, even if it failed. Filled only where a platform needs it.</summary>
    public ImmutableHashSet<string> Begun { get; init; } = [];

    /// <summary>Whether the program is known to export every deployment that an update has finished.</summary>
    public bool HasEveryDeployment { get; init; }

    /// <summary>The embedded engine's copy of the key counts, which outlives the nodes' directories.</summary>
    public ImmutableDictionary<string, KeyCensus> Keys { get; init; } = ImmutableDictionary<string, KeyCensus>.Empty;

    /// <summary>Takes the settings from a stack's outputs.</summary>
    public static EngineMemory Of(ImmutableArray<RunningDeployment> deployments, JsonObject outputs)
    {
        static ImmutableDictionary<string, string> ByPath(JsonNode? settings) => (settings as JsonObject ?? [])
            .ToImmutableDictionary(setting => setting.Key, setting => setting.Value?.ToString() ?? "", StringComparer.Ordinal);

        var byName = outputs["settings"] as JsonObject ?? [];
        return new(deployments, byName.ToImmutableDictionary(deployment => deployment.Key, deployment => ByPath(deployment.Value), StringComparer.Ordinal));
    }
}
