using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Builds the files that Prometheus needs to monitor deployments.</summary>
internal static class PrometheusFiles
{
    private const string Alerts = "alerts.yml";
    private const string Configuration = "prometheus.yml";
    private const string Pages = "consoles";

    /// <summary>Returns the contents of a rule file with the deployments' alerts.</summary>
    public static JsonObject AlertsOf(IEnumerable<WatchedDeployment> deployments) => new()
    {
        ["groups"] = new JsonArray([.. deployments.SelectMany(GroupsOf)]),
    };

    /// <summary>Returns the files of the stack's own Prometheus, by path. The YAML files are written as JSON, which YAML parsers accept.</summary>
    internal static ImmutableSortedDictionary<string, string> Of(
        IReadOnlyCollection<(NodePlatform Platform, WatchedDeployment Deployment)> watched, ImmutableArray<string> alertmanagers)
    {
        var configuration = new JsonObject
        {
            ["global"] = new JsonObject { ["evaluation_interval"] = ScrapeJob.Interval },
            ["rule_files"] = new JsonArray(Alerts),
            ["scrape_configs"] = new JsonArray([.. watched.Select(w => w.Platform.ScrapeJobOf(w.Deployment))]),
        };
        if (!alertmanagers.IsDefaultOrEmpty)
            configuration["alerting"] = Alertmanagers.ToConfiguration(alertmanagers);

        return ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal)
            .Add(Alerts, AlertsOf(watched.Select(w => w.Deployment)).ToJsonString())
            .Add(Configuration, configuration.ToJsonString())
            .Add($"{Pages}/{DashboardPage.Name}", DashboardPage.Text);
    }

    /// <summary>Returns the command-line arguments of the stack's own Prometheus. It retains 15 days of data, up to 1 GB.</summary>
    /// <param name="files">The directory that holds the server's files.</param>
    internal static ImmutableArray<string> ArgumentsOf(string files, string data, string listen) =>
    [
        $"--config.file={files}/{Configuration}", $"--storage.tsdb.path={data}", $"--web.listen-address={listen}",
        $"--web.console.templates={files}/{Pages}", "--storage.tsdb.retention.time=15d", "--storage.tsdb.retention.size=1GB",
    ];

    private static IEnumerable<JsonObject> GroupsOf(WatchedDeployment deployment)
    {
        var name = PrometheusRules.GroupOf(deployment);
        var groups = PrometheusRules.Of(deployment).Chunk(deployment.MostRulesPerGroup).DefaultIfEmpty([]);
        return groups.Select((rules, index) => new JsonObject
        {
            ["name"] = index == 0 ? name : FormattableString.Invariant($"{name} {index + 1}"),
            ["rules"] = JsonSerializer.SerializeToNode(rules, JsonSerializerOptions.Web),
        });
    }
}
