using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>Which targets a workload can have, and which can't be meant.</summary>
public static class WorkloadRules
{
    /// <summary>Where a workload is used; every other key of its settings is a target.</summary>
    private const string Place = "deployments";

    /// <summary>The keys that a workload's settings may have: what it measures, and where.</summary>
    public static ImmutableArray<string> Keys(WorkloadKind kind) => [Place, "latency", "throughput", .. kind switch
    {
        WorkloadKind.CacheAside => ["hitRate", "speedup", "excess"],
        WorkloadKind.QueryCache => ["hitRate", "stale"],
        WorkloadKind.RateLimit or WorkloadKind.Lock => ["excess"],
        WorkloadKind.Session => ["lost"],
        _ => (string[])["lost", "excess"],
    }];

    /// <summary>Paths are the settings' keys.</summary>
    /// <param name="deployments">The names that there are.</param>
    public static IEnumerable<SettingError> Validate(WorkloadKind kind, WorkloadSettings settings, IReadOnlyCollection<string> deployments)
    {
        var allowed = Keys(kind);
        return Limits.Validate("", settings)
            .Concat(from property in typeof(WorkloadSettings).GetProperties()
                    let key = WireName.OfKey(property)
                    where !allowed.Contains(key, StringComparer.Ordinal) && property.GetValue(settings) is not null
                    select new SettingError(key, Found: null, $"`{WireName.Of(kind)}` measures no such thing. Allowed: {string.Join(", ", allowed.Order(StringComparer.Ordinal))}") { Code = "unknown-key" })
            .Concat(from name in settings.Deployments
                    where !deployments.Contains(name, StringComparer.Ordinal)
                    select new SettingError(Place, name, Nearest.Message("deployment", name, deployments)) { Code = "unknown-value" });
    }
}
