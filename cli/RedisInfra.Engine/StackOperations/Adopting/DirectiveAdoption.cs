using System.Globalization;
using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Carries over a running server's modules, and the directives that differ from Redis' defaults.</summary>
internal sealed class DirectiveAdoption(ServerProfile profile, AdoptedSettings settings)
{
    private const int DefaultDatabases = 16;

    private static readonly string[] s_builtInModules = ["vectorset", "lua"];
    private static readonly string[] s_bundledModules = ["ReJSON", "json", "search", "bf", "timeseries"];

    public void Add()
    {
        AddModules();
        if (profile.Configuration is not { } configuration)
        {
            settings.Warn("redis: the source denies CONFIG, so its directives are unknown. Copy those that you changed, such as notify-keyspace-events");
            AddUsedDatabases();
            return;
        }

        // A directive without a known default, such as a password, never counts as changed.
        foreach (var (name, value) in configuration)
        {
            if (ServerDefaults.Of(name) is { } original && !DefaultDirectives.IsSame(value, original))
                AddDirective(name, value);
        }
    }

    private void AddDirective(string name, string value)
    {
        switch (name)
        {
            case DirectiveRules.Databases when profile.IsCluster && value is "1":
            case "cluster-node-timeout" when !profile.IsCluster:
                break;
            case "cluster-node-timeout":
                settings.Set("failover.nodeTimeout", $"{value}ms");
                break;
            case "latency-monitor-threshold":
                settings.Set("monitoring.latency", $"{value}ms");
                break;
            case "slowlog-log-slower-than" when decimal.TryParse(value, CultureInfo.InvariantCulture, out var microseconds):
                settings.Set("monitoring.slowLog.threshold", string.Create(CultureInfo.InvariantCulture, $"{microseconds / 1000}ms"));
                break;
            case "slowlog-max-len":
                settings.Set("monitoring.slowLog.length", AdoptedSettings.ValueOf(value));
                break;
            case OutputBuffers.Name:
                AddOutputBuffers(value);
                break;
            case var _ when !DirectiveCatalog.All.ContainsKey(name):
                settings.Set($"{ExtraDirectiveRules.Setting}.{name}", AdoptedSettings.ValueOf(value));
                break;
            case var _ when DirectiveCatalog.All[name].Form is not null:
                settings.Set($"redis.{name}", AdoptedSettings.ValueOf(value));
                break;
        }
    }

    private void AddOutputBuffers(string value)
    {
        var changed = OutputBuffers.ClassesOf(value)
            .Except(OutputBuffers.ClassesOf(OutputBuffers.Default.ToString()), StringComparer.Ordinal)
            .Where(limits => !OutputBuffers.NamesReplicas(limits));
        if (string.Join(' ', changed) is { Length: > 0 } kept)
            settings.Set($"redis.{OutputBuffers.Name}", kept);
    }

    private void AddUsedDatabases()
    {
        var highest = profile.Info.ParseDatabases().Keys.DefaultIfEmpty().Max();
        if (highest >= DefaultDatabases)
            settings.Set($"redis.{DirectiveRules.Databases}", highest + 1);
    }

    private void AddModules()
    {
        foreach (var module in profile.Modules.Except(s_builtInModules, StringComparer.Ordinal))
        {
            if (s_bundledModules.Contains(module, StringComparer.Ordinal))
                settings.Set("bundledModules", true);
            else
                settings.Warn($"modules: the source loads {module}. If you use it, add its path in the deployment's image");
        }
    }
}
