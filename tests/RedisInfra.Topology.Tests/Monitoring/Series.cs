using System.Globalization;
using System.Text.Json.Nodes;

namespace RedisInfra.Topology.Tests.Monitoring;

/// <summary>Builds a deployment's exporter metrics in promtool's series notation, with a sample every 30 s for 90 minutes.</summary>
internal sealed class Series
{
    public const string Heartbeat = "cmd=\"client|getredir\"";

    private const int Samples = 180;

    private readonly SortedDictionary<string, string> _values = new(StringComparer.Ordinal);
    private readonly RedisPlan _plan;

    /// <summary>Creates the series of a healthy deployment.</summary>
    public Series(RedisPlan plan)
    {
        _plan = plan;
        foreach (var node in plan.Nodes)
        {
            Set("up", node.Name, "1");
            Set("redis_up", node.Name, "1");
        }

        foreach (var node in plan.Sentinels)
        {
            Set("redis_sentinel_master_ckquorum_status", node.Name, "1");
            Set("redis_sentinel_master_ok_sentinels", node.Name, "3");
        }

        foreach (var node in plan.DataNodes)
            AddDataNode(node);
    }

    /// <summary>
    /// Sets a series, and extends its last term to the end. <c>1</c> is constant, <c>0+5</c> grows with each sample, <c>1x40 0</c> changes after twenty
    /// minutes, and <c>1x40 stale _</c> ends after twenty minutes.
    /// </summary>
    public Series Set(string metric, string node, string values, string labels = "")
    {
        var extraLabels = labels.Length > 0 ? $",{labels}" : "";
        var selector = $"{metric}{{deployment=\"{_plan.Deployment}\",stack=\"dev\",node=\"{node}\"{extraLabels}}}";
        var terms = values.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        _values[selector] = $"{string.Join(' ', terms)}x{Samples.ToString(CultureInfo.InvariantCulture)}";
        return this;
    }

    /// <summary>Adds a backup Job as kube-state-metrics reports it. It ends a minute after its start.</summary>
    public Series AddBackupJob(int minute, bool succeeds, string ns = "redis", string? cluster = null)
    {
        var job = $"namespace=\"{ns}\",job_name=\"{_plan.Deployment}-backup-{minute}\"";
        if (cluster is not null)
            job += $",cluster=\"{cluster}\"";
        _values[$"kube_job_status_start_time{{{job}}}"] = $"_x{2 * minute} {60 * minute}x{Samples}";
        _values[$"kube_job_status_succeeded{{{job}}}"] = $"_x{2 * minute} 0 0 {(succeeds ? 1 : 0)}x{Samples}";
        if (!succeeds)
            _values[$"kube_job_failed{{{job},condition=\"true\"}}"] = $"_x{(2 * minute) + 2} 1x{Samples}";
        return this;
    }

    /// <summary>Adds a volume as the kubelet reports it.</summary>
    public Series AddVolume(string claim, int percentUsed)
    {
        var volume = $"namespace=\"redis\",persistentvolumeclaim=\"{claim}\"";
        _values[$"kubelet_volume_stats_capacity_bytes{{{volume}}}"] = $"100x{Samples}";
        _values[$"kubelet_volume_stats_used_bytes{{{volume}}}"] = $"{percentUsed}x{Samples}";
        return this;
    }

    /// <summary>Makes a node the primary until a sample, or from a sample on. With neither, the node is always the primary.</summary>
    public Series SetPrimary(string node, int? until = null, int? from = null)
    {
        var (asPrimary, asReplica) = (until, from) switch
        {
            ({ } end, _) => ($"1x{end} stale _", $"_x{end} 1"),
            (_, { } start) => ($"_x{start} 1", $"1x{start} stale _"),
            _ => ("1", "_"),
        };
        return Set("redis_instance_info", node, asPrimary, "role=\"master\"").Set("redis_instance_info", node, asReplica, "role=\"slave\"")
            .Set("redis_master_link_up", node, asReplica);
    }

    /// <summary>Sets the lag that a node reports for the last data node.</summary>
    public Series SetReplicaLag(string node, string values)
    {
        var replica = _plan.DataNodes.Last().Address;
        return Set("redis_connected_slave_lag_seconds", node, values, $"slave_ip=\"{replica.Host}\",slave_port=\"{replica.Port}\"");
    }

    /// <summary>Sets a node's count of the error replies with one code, such as <c>OOM</c>.</summary>
    public Series SetErrors(string node, string code, string values) => Set("redis_errors_total", node, values, $"err=\"{code}\"");

    public JsonArray ToJson() => new([.. _values.Select(s => new JsonObject { ["series"] = s.Key, ["values"] = s.Value })]);

    private void AddDataNode(NodePlan node)
    {
        if (node.Role == NodeRole.Primary)
            SetPrimary(node.Name);
        else
            Set("redis_instance_info", node.Name, "1", "role=\"slave\"").Set("redis_master_link_up", node.Name, "1");
        foreach (var (metric, values) in new[]
        {
            ("redis_memory_used_bytes", "10000000"), ("redis_memory_max_bytes", "60000000"),
            ("redis_memory_used_rss_bytes", "20000000"), ("redis_evicted_keys_total", "0+10"), ("redis_keyspace_hits_total", "0+900"),
            ("redis_keyspace_misses_total", "0+100"), ("redis_rejected_connections_total", "0"), ("redis_connected_clients", "20"),
            ("redis_blocked_clients", "0"), ("redis_slowlog_length", "3"), ("redis_aof_enabled", "1"), ("redis_aof_last_write_status", "1"),
            ("redis_aof_last_bgrewrite_status", "1"), ("redis_rdb_last_bgsave_status", "1"), ("redis_rdb_last_save_timestamp_seconds", "0+30"),
            ("redis_rdb_changes_since_last_save", "5"), ("redis_latest_fork_seconds", "0.01"), ("redis_uptime_in_seconds", "100000"), ("redis_loading_dump_file", "0"),
        })
        {
            Set(metric, node.Name, values);
        }

        Set("redis_commands_total", node.Name, "0+30", Heartbeat);
        SetReplicaLag(node.Name, "1");
        // A follower's lag is no fault of the deployment.
        Set("redis_connected_slave_lag_seconds", node.Name, "50", "slave_ip=\"10.9.9.9\",slave_port=\"0\"");
        Set("redis_db_keys", node.Name, "1000", "db=\"db0\"");
        Set("redis_db_keys_expiring", node.Name, "950", "db=\"db0\"");
        Set("redis_cpu_user_main_thread_seconds_total", node.Name, "0+12");
        Set("redis_cpu_sys_main_thread_seconds_total", node.Name, "0+9");
        foreach (var (metric, values) in new[]
        {
            ("redis_commands_total", "0+1000"), ("redis_commands_duration_seconds_total", "0+0.1"),
            ("redis_commands_failed_calls_total", "0"), ("redis_commands_rejected_calls_total", "0"),
        })
        {
            Set(metric, node.Name, values, "cmd=\"get\"");
        }

        if (_plan.Shape.Slots > 0)
            Set("redis_cluster_state", node.Name, "1").Set("redis_cluster_slots_ok", node.Name, "16384");
    }
}
