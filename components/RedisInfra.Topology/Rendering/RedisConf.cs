using System.Collections.Immutable;
using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>The redis.conf of a deployment's data nodes, without passwords and paths: the node script adds those.</summary>
internal sealed class RedisConf(RedisSettings settings, ExpectedShape shape, Addressing addressing)
{
    /// <summary>A cluster node's bus listens this far above its port, as clients and nodes assume.</summary>
    public const int BusPortOffset = 10000;

    private readonly MemoryBudget _budget = MemoryBudget.For(settings, shape);

    // What doesn't name a node all of them share.
    private Directive[] Common => field ??= [.. Process(), .. Memory(), .. Persistence(settings.Persistence), .. Synchronization()];

    private Directive[] OfReplicas => field ??= [.. Replication()];

    public ImmutableArray<Directive> Directives(NodeAddress address)
    {
        var asked = DirectiveRules.Written(settings.Directives);
        ImmutableArray<Directive> planned =
        [
            new("bind", addressing.Bind),
            .. TlsConf.Directives(settings.Tls, address),
            .. Common,
            new("replica-announce-ip", address.Host),
            new("replica-announce-port", Text(address.Port)),
            .. OfReplicas,
            .. shape.Failover == FailoverMode.Cluster ? Cluster(address) : [],
        ];
        return asked.Count == 0 && settings.Modules.IsEmpty ? planned :
        [
            .. planned.Select(d => d.Name != OutputBuffers.Name && asked.TryGetValue(d.Name, out var value) ? d with { Value = value } : d),
            .. asked.ExceptBy(planned.Select(d => d.Name), d => d.Key, StringComparer.Ordinal).Select(d => new Directive(d.Key, d.Value)),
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
        // The process is told from others by its configuration file.
        // Where nodes know their hosts they add them.
        new("proc-title-template", "{title} {listen-addr} {server-mode} {config-file}", Verifiable: false),
    ];

    /// <summary>Without passwords it would refuse everybody but this host, the node's own peers too.</summary>
    public static Directive ProtectedMode(RedisSettings settings, string bind) => new(
        "protected-mode", settings.Auth.Enabled || bind.StartsWith("127.", StringComparison.Ordinal) ? "yes" : "no");

    private IEnumerable<Directive> Memory() =>
    [
        new("maxmemory", Text(_budget.MaxMemory.Bytes)),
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
        // Without persistence, a replica's copy of its first synchronization would pass for data after a restart.
        yield return new("rdb-del-sync-files", "yes");
    }

    private IEnumerable<Directive> Synchronization()
    {
        yield return new("repl-backlog-size", Text(_budget.Backlog.Bytes));
        yield return new("repl-diskless-sync", "yes");
        // One that waits for a third holds up the first two; with more, each would wait until those before it are served.
        yield return new("repl-diskless-sync-delay", shape.ReplicasPerPrimary > 2 ? "1" : "0");
    }

    private IEnumerable<Directive> Replication()
    {
        // A cluster's nodes have them without replicas, too: these may come and go, and a line that goes takes a restart.
        if (shape.ReplicasPerPrimary > 0 || shape.Failover == FailoverMode.Cluster)
        {
            // Once all of them ask, there is nobody to wait for.
            yield return new("repl-diskless-sync-max-replicas", Text(shape.ReplicasPerPrimary));
            var buffers = settings.Directives.TryGetValue(OutputBuffers.Name, out var asked) ? OutputBuffers.Parse(asked.Text)! : OutputBuffers.Default;
            yield return new(OutputBuffers.Name, (shape.ReplicasPerPrimary > 0 ? buffers.ForReplicas(_budget.ReplicaBuffer) : buffers).ToString());
        }

        // What a node starts with. While it runs it follows the role: see guard.sh.
        yield return new("min-replicas-to-write", Text(shape.LeastReplicas), Verifiable: false);
        yield return new("min-replicas-max-lag", "10");
    }

    private IEnumerable<Directive> Cluster(NodeAddress address)
    {
        var cache = settings.Memory.IsCache;
        yield return new("cluster-enabled", "yes");
        yield return new("cluster-config-file", "nodes.conf");
        yield return new("cluster-node-timeout", Text((long)settings.Failover.NodeTimeout.TotalMilliseconds));
        if (addressing.ByName)
        {
            // The IP address is known only where the node starts: its script announces that one.
            yield return new("cluster-announce-hostname", address.Host);
            yield return new("cluster-preferred-endpoint-type", "hostname");
        }
        else
        {
            yield return new("cluster-announce-ip", address.Host);
        }

        if (settings.Tls.Enabled)
        {
            yield return new("tls-cluster", "yes");
        }

        yield return new(settings.Tls.Enabled ? "cluster-announce-tls-port" : "cluster-announce-port", Text(address.Port));
        yield return new("cluster-announce-bus-port", Text(address.Port + BusPortOffset));
        // A cache would rather answer for the slots it has and promote a stale replica than be down; a store not.
        yield return new("cluster-require-full-coverage", cache ? "no" : "yes");
        yield return new("cluster-replica-validity-factor", cache ? "0" : "10");
        yield return new("cluster-allow-reads-when-down", "no");
        // Replicas stay in the shard that the plan gave them.
        yield return new("cluster-allow-replica-migration", "no");
        // Named because a node that is dropped is kept from taking the lead: one that is planned again may.
        yield return new("cluster-replica-no-failover", "no");
    }

    private static string Text(long value) => value.ToString(CultureInfo.InvariantCulture);
}
