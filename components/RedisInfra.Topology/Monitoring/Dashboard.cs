using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace RedisInfra.Topology;

/// <summary>A Grafana dashboard for any deployment. Panels that do not apply to its topology stay empty.</summary>
internal static class Dashboard
{
    private const int Columns = 24;
    private const string NodeLegend = "{{node}}";
    private const string DataSourceVariable = "${datasource}";

    internal static ImmutableArray<DashboardPanel> Panels { get; } =
    [
        new("Nodes up", "none", 4, ("sum(redis_up{$s})", "")) { IsStat = true },
        new("Primaries", "none", 4, ("count(redis_instance_info{role=\"master\",$s})", "")) { IsStat = true },
        new("Connected replicas", "none", 4, ("sum(redis_master_link_up{$s})", "")) { IsStat = true },
        new("Keys", "short", 4, ("sum(redis_db_keys{$s} and on (node) redis_instance_info{role=\"master\",$s})", "")) { IsStat = true },
        new("Memory used", "percent", 4, ("100 * max(redis_memory_used_bytes{$s} / (redis_memory_max_bytes{$s} > 0))", "")) { IsStat = true },
        new("Slots served", "none", 4, ("min(redis_cluster_slots_ok{$s})", "")) { IsStat = true },
        new("Commands per second", "ops", 12, ("sum by (node) (rate(redis_commands_total{$s}[$__rate_interval]))", NodeLegend)),
        new(
            "Mean command latency", "s", 12,
            ("topk(10, sum by (cmd) (rate(redis_commands_duration_seconds_total{$s}[$__rate_interval])) / sum by (cmd) (rate(redis_commands_total{$s}[$__rate_interval])))", "{{cmd}}")),
        new(
            "Memory", "bytes", 12,
            ("redis_memory_used_bytes{$s}", NodeLegend),
            ("max(redis_memory_max_bytes{$s})", "maxmemory"),
            ("redis_memory_used_rss_bytes{$s}", NodeLegend + " resident")),
        new(
            "Hit rate", "percent", 12,
            ("100 * rate(redis_keyspace_hits_total{$s}[$__rate_interval]) / (rate(redis_keyspace_hits_total{$s}[$__rate_interval]) + rate(redis_keyspace_misses_total{$s}[$__rate_interval]))", NodeLegend)),
        new(
            "Keys evicted and expired per second", "ops", 12,
            ("rate(redis_evicted_keys_total{$s}[$__rate_interval])", NodeLegend + " evicted"),
            ("rate(redis_expired_keys_total{$s}[$__rate_interval])", NodeLegend + " expired")),
        new("Clients", "short", 12, ("redis_connected_clients{$s}", NodeLegend), ("redis_blocked_clients{$s}", NodeLegend + " blocked")),
        new("Replication lag", "s", 12, ("redis_connected_slave_lag_seconds{$s}", "{{slave_ip}}:{{slave_port}}")),
        new("Primary nodes", "none", 12, ("redis_instance_info{role=\"master\",$s}", NodeLegend)),
        new("Changes since last snapshot", "short", 12, ("redis_rdb_changes_since_last_save{$s}", NodeLegend)),
        new("Last fork duration", "s", 12, ("redis_latest_fork_seconds{$s}", NodeLegend)),
        new(
            "Network", "Bps", 12,
            ("rate(redis_net_input_bytes_total{$s}[$__rate_interval])", NodeLegend + " in"),
            ("rate(redis_net_output_bytes_total{$s}[$__rate_interval])", NodeLegend + " out")),
        new(
            "Failed commands per second", "ops", 12,
            ("sum by (node) (rate(redis_commands_failed_calls_total{$s}[$__rate_interval]) + rate(redis_commands_rejected_calls_total{"
                + AlertRules.NotDeniedToExporter + ",$s}[$__rate_interval]))", NodeLegend)),
        new(
            "Gateway load", "percent", 12,
            ("100 * max by (node) (redisinfra_gateway_connections{$d} / redisinfra_gateway_max_connections{$d})", NodeLegend + " full"),
            ("100 * max by (node) (redisinfra_gateway_busy_ratio{$d})", NodeLegend + " busy")),
        new(
            "Gateway failures", "short", 12,
            ("1 - min by (node) (up{node=~\"$deployment-gateway-.+\",$d})", NodeLegend + " down or hung"),
            ("sum by (reason) (rate(redisinfra_gateway_refused_connections_total{$d}[$__rate_interval]))", "refused per second: {{reason}}")),
    ];

    /// <summary>Returns the dashboard as JSON that Grafana can import.</summary>
    public static JsonObject ToJson()
    {
        var (panels, x, y) = (new JsonArray(), 0, 0);
        foreach (var panel in Panels)
        {
            var height = panel.IsStat ? 4 : 8;
            var gridPosition = new JsonObject { ["x"] = x, ["y"] = y, ["w"] = panel.Width, ["h"] = height };
            panels.Add(PanelJson(panel, id: panels.Count + 1, gridPosition));
            x += panel.Width;
            if (x >= Columns)
                (x, y) = (0, y + height);
        }

        return new()
        {
            ["title"] = "Redis",
            ["uid"] = "redisinfra",
            ["schemaVersion"] = 39,
            ["editable"] = true,
            ["refresh"] = "30s",
            ["time"] = new JsonObject { ["from"] = "now-1h", ["to"] = "now" },
            ["templating"] = new JsonObject
            {
                ["list"] = new JsonArray(
                    new JsonObject { ["name"] = "datasource", ["type"] = "datasource", ["query"] = "prometheus" },
                    Variable("stack", "label_values(redis_up, stack)", multiSelect: false),
                    Variable("deployment", "label_values(redis_up{stack=\"$stack\"}, deployment)", multiSelect: false),
                    Variable("node", "label_values(redis_up{stack=\"$stack\",deployment=\"$deployment\"}, node)", multiSelect: true)),
            },
            ["panels"] = panels,
        };
    }

    /// <summary>Replaces the <c>$s</c> placeholder with label matchers for the selected stack, deployment and nodes, and <c>$d</c> with the first two.</summary>
    internal static string WithSelectedLabels(string expression) => expression
        .Replace("$s}", "stack=\"$stack\",deployment=\"$deployment\",node=~\"$node\"}", StringComparison.Ordinal)
        .Replace("$d}", "stack=\"$stack\",deployment=\"$deployment\"}", StringComparison.Ordinal);

    private static JsonObject PanelJson(DashboardPanel panel, int id, JsonObject gridPosition) => new()
    {
        ["id"] = id,
        ["title"] = panel.Title,
        ["type"] = panel.IsStat ? "stat" : "timeseries",
        ["gridPos"] = gridPosition,
        ["datasource"] = DataSource(),
        ["fieldConfig"] = new JsonObject { ["defaults"] = new JsonObject { ["unit"] = panel.Unit }, ["overrides"] = new JsonArray() },
        ["targets"] = new JsonArray([.. panel.Queries.Select((query, i) => new JsonObject
        {
            ["refId"] = ((char)('A' + i)).ToString(),
            ["datasource"] = DataSource(),
            ["expr"] = WithSelectedLabels(query.Expression),
            ["legendFormat"] = query.Legend,
        })]),
    };

    private static JsonObject DataSource() => new() { ["type"] = "prometheus", ["uid"] = DataSourceVariable };

    private static JsonObject Variable(string name, string query, bool multiSelect) => new()
    {
        ["name"] = name,
        ["type"] = "query",
        ["datasource"] = DataSource(),
        ["query"] = new JsonObject { ["query"] = query, ["refId"] = name },
        ["refresh"] = 2,
        ["sort"] = 1,
        ["multi"] = multiSelect,
        ["includeAll"] = multiSelect,
    };
}
