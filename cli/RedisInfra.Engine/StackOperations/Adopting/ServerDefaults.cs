using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>The directives' defaults in Redis 8.8. A server does not say which of its directives were changed.</summary>
internal static class ServerDefaults
{
    /// <summary>Those that <see cref="DefaultDirectives"/> lacks.</summary>
    private const string Defaults = """
        acllog-max-len=128 active-defrag-cycle-max=25 active-defrag-cycle-min=1 active-defrag-ignore-bytes=104857600
        active-defrag-max-scan-fields=1000 active-defrag-threshold-lower=10 active-defrag-threshold-upper=100
        active-expire-effort=1 activedefrag=no activerehashing=yes aof-load-corrupt-tail-max-size=0
        aof-rewrite-incremental-fsync=yes aof-timestamp-enabled=no auto-aof-rewrite-min-size=67108864
        auto-aof-rewrite-percentage=100 busy-reply-threshold=5000 client-query-buffer-limit=1073741824
        cluster-allow-pubsubshard-when-down=yes cluster-allow-reads-when-down=no cluster-compatibility-sample-ratio=0
        cluster-link-sendbuf-limit=0 cluster-slot-migration-handoff-max-lag-bytes=1048576
        cluster-slot-migration-write-pause-timeout=10000 cluster-slot-stats-enabled=no crash-log-enabled=yes
        crash-memcheck-enabled=yes databases=16 disable-thp=yes hash-max-listpack-entries=512 hash-max-listpack-value=64
        hide-user-data-from-log=no hll-sparse-max-bytes=3000 hz=10 ignore-warnings= io-threads=1 jemalloc-bg-thread=yes
        key-memory-histograms=no latency-tracking=yes lazyfree-lazy-eviction=no lazyfree-lazy-expire=no
        lazyfree-lazy-server-del=no lazyfree-lazy-user-del=no lazyfree-lazy-user-flush=no lfu-decay-time=1
        lfu-log-factor=10 list-compress-depth=0 list-max-listpack-size=-2 loglevel=notice lookahead=16
        max-new-connections-per-cycle=10 max-new-tls-connections-per-cycle=1 maxclients=10000 maxmemory-clients=0
        maxmemory-eviction-tenacity=10 maxmemory-samples=5 no-appendfsync-on-rewrite=no notify-keyspace-events=
        proto-max-bulk-len=536870912 rdb-save-incremental-fsync=yes rdbcompression=yes repl-backlog-ttl=3600
        repl-disable-tcp-nodelay=no repl-timeout=60 replica-full-sync-buffer-limit=0 replica-lazy-flush=no
        sanitize-dump-payload=no set-max-intset-entries=512 slowlog-entry-max-argc=32 slowlog-entry-max-string-len=128
        stop-writes-on-bgsave-error=yes stream-idmp-duration=100 stream-idmp-maxsize=100 stream-node-max-bytes=4096
        stream-node-max-entries=100 tcp-backlog=511 tcp-keepalive=300 timeout=0 tracking-table-max-keys=1000000
        vset-force-single-threaded-execution=no zset-max-listpack-entries=128 zset-max-listpack-value=64
        aof-disable-auto-gc=no appendfsync=everysec appendonly=no cluster-enabled=no maxmemory-policy=noeviction
        tls-auth-clients=yes tls-auth-clients-user=off tls-ciphers= tls-ciphersuites= tls-cluster=no tls-port=0
        tls-protocols= tls-replication=no
        """;

    private static readonly Dictionary<string, string> s_defaults = Defaults.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
        .Select(directive => directive.Split('='))
        .ToDictionary(directive => directive[0], directive => directive[1], StringComparer.Ordinal);

    /// <summary>Returns null if the default is unknown.</summary>
    public static string? Of(string name) => name == OutputBuffers.Name
        ? OutputBuffers.Default.ToString()
        : s_defaults.GetValueOrDefault(name) ?? DefaultDirectives.ServerDefaultOf(name);
}
