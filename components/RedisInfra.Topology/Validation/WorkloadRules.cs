using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>Lists and validates the targets of each workload.</summary>
internal static class WorkloadRules
{
    /// <summary>The key that selects a workload's deployments. Every other key in its settings is a target.</summary>
    private const string DeploymentsKey = "deployments";

    /// <summary>Returns the keys allowed in a workload's settings: its targets and <c>deployments</c>.</summary>
    public static ImmutableArray<string> Keys(WorkloadKind kind)
    {
        string[] ownTargets = kind switch
        {
            WorkloadKind.CacheAside => ["hitRate", "speedup", "excess"],
            WorkloadKind.QueryCache => ["hitRate", "stale"],
            WorkloadKind.RateLimit or WorkloadKind.Lock => ["excess"],
            WorkloadKind.Session => ["lost"],
            _ => ["lost", "excess"],
        };
        return [DeploymentsKey, "latency", "throughput", .. ownTargets];
    }

    /// <summary>Validates a workload's settings. Error paths are the settings' keys.</summary>
    /// <param name="deployments">The names of the stack's deployments.</param>
    public static IEnumerable<SettingError> Validate(WorkloadKind kind, WorkloadSettings settings, IReadOnlyCollection<string> deployments)
    {
        foreach (var error in Limits.Validate("", settings))
            yield return error;

        var allowed = Keys(kind);
        foreach (var (key, value, _) in new SettingEntry("", settings).Children)
        {
            if (allowed.Contains(key, StringComparer.Ordinal) || value is null)
                continue;
            var message = $"`{WireName.Of(kind)}` does not support this target. Allowed: {string.Join(", ", allowed.Order(StringComparer.Ordinal))}";
            yield return CommonRules.Error(key, found: null, message, code: "unknown-key");
        }

        foreach (var name in settings.Deployments)
        {
            if (!deployments.Contains(name, StringComparer.Ordinal))
                yield return CommonRules.Error(DeploymentsKey, name, NameSuggestions.Message("deployment", name, deployments), code: "unknown-value");
        }
    }
}
