using System.Collections.Immutable;
using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>Generates the redis.conf of a deployment's data nodes. The node scripts add the passwords and paths.</summary>
internal sealed class RedisConf(RedisSettings settings, ExpectedShape shape, Addressing addressing)
{
    /// <summary>The distance between a cluster node's client port and its bus port. This is Redis' default, which clients and nodes assume.</summary>
    public const int BusPortOffset = 10000;

    /// <summary>The directive that says how long a silent replica counts for <c>min-replicas-to-write</c>.</summary>
    public const string MaxLag = "min-replicas-max-lag";

    public const int DefaultMaxLagSeconds = 10;

    public MemoryBudget Budget { get; } = MemoryBudget.For(settings, shape);
    private readonly ClientLimits _clientLimits = new(settings, shape);

    // These directives contain no node address, so they are built once for all nodes.
    private Directive[] Common => field ??= [.. Process(), .. Memory(), .. Persistence(settings.Persistence), .. Synchronization()];

    private Directive[] ReplicationDirectives => field ??= [.. Replication()];

    public ImmutableArray<Directive> Directives(NodeAddress address, TlsPorts ports)
    {
        var both = ports.BothOf(address);
        ImmutableArray<Directive> planned =
        [
            new("bind", addressing.Bind),
            .. TlsConf.Directives(settings.Tls, address, both),
            .. Common,
            new("replica-announce-ip", address.Host),
            .. both is null ? [new("replica-announce-port", Text(address.Port))] : Array.Empty<Directive>(),
            .. ReplicationDirectives,
            .. shape.Failover == FailoverMode.Cluster ? Cluster(address, both, ports.BusOf(address)) : [],
            .. settings.ExtraDirectives?.Select(extra => new Directive(extra.Key, extra.Value.Text, Verifiable: false)) ?? [],
        ];
        return _clientLimits.AddTo(WithUserDirectives(planned));
    }

    // Applies `redis` and `modules` from the settings. A user's value replaces the planned value in place, and other directives are appended.
    private ImmutableArray<Directive> WithUserDirectives(ImmutableArray<Directive> planned)
    {
        var configured = DirectiveRules.Normalize(settings.Directives);
        if (shape.Failover == FailoverMode.Cluster)
            configured = configured.Remove(DirectiveRules.Databases);
        if (configured.Count == 0 && settings.Modules.IsEmpty)
            return planned;

        // The planned output buffer limits already include the user's: see Replication.
        Directive Override(Directive directive) =>
            directive.Name != OutputBuffers.Name && configured.TryGetValue(directive.Name, out var value) ? directive with { Value = value } : directive;

        var added = configured.ExceptBy(planned.Select(d => d.Name), d => d.Key, StringComparer.Ordinal);
        return
        [
            .. planned.Select(Override),
            .. added.Select(d => new Directive(d.Key, d.Value)),
            .. settings.Modules.Select(module => new Directive("loadmodule", module, Verifiable: false)),
        ];
    }

    private IEnumerable<Directive> Process() =>
    [
        ProtectedMode(settings, addressing.Bind),
        new("daemonize", "no"),
        new("tcp-keepalive", "60"),
        new("timeout", "0"),
        new("latency-monitor-threshold", Text((long)settings.Monitoring.Latency.TotalMilliseconds)),
        new("slowlog-log-slower-than", Text((long)settings.Monitoring.SlowLog.Threshold.TotalMicroseconds)),
        new("slowlog-max-len", Text(settings.Monitoring.SlowLog.Length)),
        new("shutdown-timeout", "10"),
        // The configuration file in the title distinguishes this process from other servers.
        // start.sh appends the Kubernetes node's name to the title, if it is known.
        new("proc-title-template", "{title} {listen-addr} {server-mode} {config-file}", Verifiable: false),
    ];

    /// <summary>Turns protected mode off if there are no passwords and the node listens beyond loopback, because it would reject the node's peers.</summary>
    public static Directive ProtectedMode(RedisSettings settings, string bind) => new(
        "protected-mode", settings.Auth.Enabled || bind.StartsWith("127.", StringComparison.Ordinal) ? "yes" : "no");

    private IEnumerable<Directive> Memory() =>
    [
        new("maxmemory", Text(Budget.MaxMemory.Bytes)),
        new("maxmemory-policy", WireName.Of(settings.Memory.Policy)),
        new("lazyfree-lazy-eviction", "yes"),
        new("lazyfree-lazy-expire", "yes"),
        new("lazyfree-lazy-server-del", "yes"),
        new("lazyfree-lazy-user-del", "yes"),
    ];

    private static IEnumerable<Directive> Persistence(PersistenceSettings persistence)
    {
        yield return new("save", persistence.Snapshots ? persistence.SavePoints : "");
        yield return new("stop-writes-on-bgsave-error", "yes");
        yield return new("appendonly", persistence.AppendOnly ? "yes" : "no");
        yield return new("appendfsync", WireName.Of(persistence.Fsync));
        yield return new("aof-use-rdb-preamble", "yes");
        // Delete the RDB file of a full sync. Without persistence, a restarted replica would otherwise load that stale file.
        yield return new("rdb-del-sync-files", "yes");
    }

    private IEnumerable<Directive> Synchronization()
    {
        yield return new("repl-backlog-size", Text(Budget.Backlog.Bytes));
        yield return new("repl-diskless-sync", "yes");
        // A delay lets replicas share one sync but slows the first. It pays off above two replicas, which would otherwise queue for separate syncs.
        yield return new("repl-diskless-sync-delay", shape.ReplicasPerPrimary > 2 ? "1" : "0");
    }

    /// <summary>Returns whether nodes get the directives for replicas. Cluster nodes always do, because replicas come and go, and removing a directive needs a restart.</summary>
    public static bool Replicates(RedisSettings settings, ExpectedShape shape) =>
        MemoryBudget.SendsStream(settings, shape) || shape.Failover == FailoverMode.Cluster;

    private IEnumerable<Directive> Replication()
    {
        if (Replicates(settings, shape))
        {
            // Starts the sync without the delay once all replicas have requested it.
            if (shape.ReplicasPerPrimary > 0 || shape.Failover == FailoverMode.Cluster)
                yield return new("repl-diskless-sync-max-replicas", Text(shape.ReplicasPerPrimary));
            var buffers = settings.Directives.TryGetValue(OutputBuffers.Name, out var configured)
                ? OutputBuffers.Parse(configured.Text)!
                : OutputBuffers.Default;
            if (MemoryBudget.SendsStream(settings, shape))
                buffers = buffers.ForReplicas(Budget.ReplicaBuffer);
            yield return new(OutputBuffers.Name, buffers.ToString());
        }

        // This is only the initial value. The node scripts adjust it to the node's role at run time: see write-gate.sh.
        yield return new("min-replicas-to-write", Text(shape.LeastReplicas), Verifiable: false);
        // A shorter time would refuse writes in a partition that ends before the primary can be replaced.
        yield return new(MaxLag, Text(Math.Max(DefaultMaxLagSeconds, (long)Math.Ceiling(shape.Detection.TotalSeconds))));
    }

    private IEnumerable<Directive> Cluster(NodeAddress address, BothPorts? both, int busPort)
    {
        var cache = settings.Memory.IsCache;
        yield return new("cluster-enabled", "yes");
        yield return new("cluster-config-file", "nodes.conf");
        yield return new("cluster-node-timeout", Text((long)settings.Failover.NodeTimeout.TotalMilliseconds));
        if (addressing.ByName)
        {
            // The IP address is not known until the node starts, so the start script announces it.
            yield return new("cluster-announce-hostname", address.Host);
            yield return new("cluster-preferred-endpoint-type", "hostname");
        }
        else
        {
            yield return new("cluster-announce-ip", address.Host);
        }

        if (settings.Tls.Port is not null)
        {
            yield return new("cluster-port", Text(busPort));
        }

        if (both is not null)
        {
            yield return new("cluster-announce-port", Text(both.Plain));
            yield return new("cluster-announce-tls-port", Text(both.Tls));
        }
        else if (settings.Tls.Enabled)
        {
            yield return new("tls-cluster", "yes");
            yield return new("cluster-announce-tls-port", Text(address.Port));
        }
        else
        {
            yield return new("cluster-announce-port", Text(address.Port));
        }

        yield return new("cluster-announce-bus-port", Text(busPort));
        // A cache prefers availability: it serves the remaining slots. A data store prefers complete data.
        yield return new("cluster-require-full-coverage", cache ? "no" : "yes");
        // With 0, the cluster also elects a replica that has never synchronized, whose data would replace the primary's files.
        var waitsForFiles = settings.Persistence.Mode != PersistenceMode.None && settings.Failover.WaitForLatestPrimary is not false;
        yield return new("cluster-replica-validity-factor", cache && !waitsForFiles ? "0" : "10");
        yield return new("cluster-allow-reads-when-down", "no");
        // Replicas stay in the shard that the plan gave them.
        yield return new("cluster-allow-replica-migration", "no");
        // Set explicitly to undo the `yes` that a node gets when it is being removed, in case the node is added to the plan again.
        yield return new("cluster-replica-no-failover", "no");
    }

    private static string Text(long value) => value.ToString(CultureInfo.InvariantCulture);
}
