namespace RedisInfra.Topology;

/// <summary>
/// The values at which a reserved directive is accepted, because a copied <c>redis.conf</c> is full of them: the server's default, or the value that
/// a setting already gives it. Such a directive is not written to the nodes.
/// </summary>
internal static class DefaultDirectives
{
    /// <summary>The server's defaults that the nodes keep.</summary>
    private static readonly Dictionary<string, string> s_kept = new(StringComparer.Ordinal)
    {
        ["acl-pubsub-default"] = "resetchannels",
        ["always-show-logo"] = "no",
        ["aof-load-truncated"] = "yes",
        ["aof-use-rdb-preamble"] = "yes",
        ["appenddirname"] = "appendonlydir",
        ["appendfilename"] = "appendonly.aof",
        ["cluster-config-file"] = "nodes.conf",
        ["cluster-migration-barrier"] = "1",
        ["cluster-port"] = "0",
        ["cluster-replica-no-failover"] = "no",
        ["daemonize"] = "no",
        ["dbfilename"] = "dump.rdb",
        ["dynamic-hz"] = "yes",
        ["enable-debug-command"] = "no",
        ["enable-module-command"] = "no",
        ["enable-protected-configs"] = "no",
        ["io-threads-do-reads"] = "no",
        ["latency-tracking-info-percentiles"] = "50 99 99.9",
        ["logfile"] = "",
        ["min-replicas-max-lag"] = "10",
        ["oom-score-adj"] = "no",
        ["oom-score-adj-values"] = "0 200 800",
        ["pidfile"] = "",
        ["propagation-error-behavior"] = "ignore",
        ["rdbchecksum"] = "yes",
        ["repl-diskless-load"] = "disabled",
        ["repl-diskless-sync"] = "yes",
        ["repl-ping-replica-period"] = "10",
        ["replica-announced"] = "yes",
        ["replica-ignore-disk-write-errors"] = "no",
        ["replica-ignore-maxmemory"] = "yes",
        ["replica-priority"] = "100",
        ["replica-read-only"] = "yes",
        ["replica-serve-stale-data"] = "yes",
        ["set-proc-title"] = "yes",
        ["shutdown-timeout"] = "10",
        ["socket-mark-id"] = "0",
        ["supervised"] = "no",
        ["syslog-enabled"] = "no",
        ["syslog-facility"] = "local0",
        ["syslog-ident"] = "redis",
        ["tls-prefer-server-ciphers"] = "no",
        ["tls-session-cache-size"] = "20480",
        ["tls-session-cache-timeout"] = "300",
        ["tls-session-caching"] = "yes",
        ["unixsocket"] = "",
        ["unixsocketperm"] = "0",
    };

    /// <summary>The server's defaults that the plan or the node scripts may replace.</summary>
    private static readonly Dictionary<string, string> s_replaced = new(StringComparer.Ordinal)
    {
        ["cluster-allow-replica-migration"] = "yes",
        ["cluster-announce-bus-port"] = "0",
        ["cluster-announce-hostname"] = "",
        ["cluster-announce-port"] = "0",
        ["cluster-announce-tls-port"] = "0",
        ["cluster-node-timeout"] = "15000",
        ["cluster-preferred-endpoint-type"] = "ip",
        ["cluster-replica-validity-factor"] = "10",
        ["cluster-require-full-coverage"] = "yes",
        ["dir"] = "./",
        ["latency-monitor-threshold"] = "0",
        ["maxmemory"] = "0",
        ["min-replicas-to-write"] = "0",
        ["port"] = "6379",
        ["proc-title-template"] = "{title} {listen-addr} {server-mode}",
        ["protected-mode"] = "yes",
        ["rdb-del-sync-files"] = "no",
        ["repl-backlog-size"] = "1mb",
        ["repl-diskless-sync-delay"] = "5",
        ["repl-diskless-sync-max-replicas"] = "0",
        ["replica-announce-port"] = "0",
        ["shutdown-on-sigint"] = "default",
        ["shutdown-on-sigterm"] = "default",
        ["slowlog-log-slower-than"] = "10000",
        ["slowlog-max-len"] = "128",
    };

    /// <summary>The defaults of directives that Redis 7.0 lacks, but the <c>redis.conf</c> of a later version states.</summary>
    private static readonly Dictionary<string, string> s_newer = new(StringComparer.Ordinal)
    {
        ["array-slice-size"] = "4096",
        ["array-sparse-kmax"] = "10",
        ["array-sparse-kmin"] = "5",
        ["locale-collate"] = "",
        ["set-max-listpack-entries"] = "128",
        ["set-max-listpack-value"] = "64",
    };

    public static bool Accepts(string name, string value, RedisTopology topology, RedisSettings settings) =>
        IsStockPidFile(name, value) || IsSame(value, ServerDefaultOf(name) ?? FromSettings(name, topology, settings));

    public static string? ServerDefaultOf(string name) =>
        s_kept.GetValueOrDefault(name) ?? s_replaced.GetValueOrDefault(name) ?? s_newer.GetValueOrDefault(name);

    public static IEnumerable<SettingAdvice> Advise(RedisSettings settings)
    {
        foreach (var (written, value) in settings.Directives)
        {
            var name = DirectiveCatalog.CurrentName(written);
            if (s_replaced.ContainsKey(name) || IsStockPidFile(name, value.Text))
                yield return Ignored(written, $"has no effect, and the nodes may use another value. It {DirectiveCatalog.All[name].Text}");
            else if (name == OutputBuffers.Name && OutputBuffers.NamesReplicas(value.Text))
                yield return Ignored(written, "its limits for replicas have no effect. They are controlled by `memory.replicaBuffer`; remove them here");
        }
    }

    private static SettingAdvice Ignored(string name, string message) => new($"redis.{name}", $"{message} [directive-ignored]", IsWarning: false);

    // The first is the server's default when it daemonizes, and the second is in the stock redis.conf.
    private static bool IsStockPidFile(string name, string value) =>
        name is "pidfile" && value is ("/var/run/redis.pid" or "/var/run/redis_6379.pid");

    // These decide which data survives and how clients connect, so even the server's default is refused if it contradicts the setting.
    private static string? FromSettings(string name, RedisTopology topology, RedisSettings settings) => name switch
    {
        "appendonly" => settings.Persistence.AppendOnly ? "yes" : "no",
        "appendfsync" => WireName.Of(settings.Persistence.Fsync),
        "save" => settings.Persistence.Snapshots ? settings.Persistence.SavePoints : "",
        "maxmemory-policy" => WireName.Of(settings.Memory.Policy),
        "cluster-enabled" => topology is ClusterTopology ? "yes" : "no",
        "tls-port" when !settings.Tls.Enabled => "0",
        "tls-auth-clients" when !settings.Tls.Enabled => "yes",
        "tls-replication" or "tls-cluster" => settings.Tls.Enabled ? "yes" : "no",
        _ => null,
    };

    public static bool IsSame(string value, string? accepted)
    {
        if (accepted is null)
            return false;
        return string.Equals(value, accepted, StringComparison.OrdinalIgnoreCase)
            || (SizeText.Parse(value, isDirective: true) is { } size && size == SizeText.Parse(accepted, isDirective: true));
    }
}
