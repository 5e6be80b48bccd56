using RedisInfra.Backups;
using RedisInfra.Components;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>Chooses the topology, the size and the persistence that match a running server's.</summary>
internal sealed class LayoutAdoption(ServerProfile profile, StarterSettings platform, AdoptedSettings settings)
{
    private const long Mebibyte = 1 << 20;
    private const long Gibibyte = 1 << 30;
    private const int FewestSentinels = 3;

    /// <summary>Room for growth, relative to the data.</summary>
    private const double Headroom = 1.5;

    private int _shards = 1;

    /// <returns>The topology's kind.</returns>
    public string AddTopology(string? given, bool isProduction)
    {
        var kind = given ?? ChooseKind(isProduction);
        var replicas = profile.ReplicasPerPrimary;
        settings.Set("topology.kind", kind);
        if (kind is "cluster")
        {
            _shards = Math.Max(ClusterTopology.MinSelfHostedShards, profile.Shards);
            var keepsReplicas = profile.IsCluster && (replicas > 0 || !isProduction);
            SetCount("topology.shards", _shards, profile.Shards);
            SetCount("topology.replicasPerShard", keepsReplicas ? replicas : Math.Max(1, replicas), replicas);
        }
        else if (kind is not "standalone")
        {
            SetCount("topology.replicas", platform.IsManaged ? 1 : Math.Max(1, replicas), replicas);
        }

        if (kind is "sentinel")
            SetCount("topology.sentinels", Math.Max(FewestSentinels, profile.Sentinels | 1), profile.Sentinels);
        if (kind is "replication" && !platform.IsManaged)
            settings.Warn("topology: `replication` has no automatic failover. If a service or an operator fails the source over, pass --topology sentinel");
        return kind;
    }

    /// <param name="limit">The limit that the user has chosen, if any.</param>
    public void AddMemory(string? limit)
    {
        var policy = profile.Info["maxmemory_policy"];
        var data = DataPerShard(isCache: policy is not ("" or "noeviction"));
        var size = MemorySize.TryParse(limit, out var chosen) ? chosen : LimitFor(data);
        settings.Set("memory.limit", limit ?? size.ToString());
        if (policy.Length > 0)
            settings.Set("memory.policy", policy);
        else
            settings.Warn("memory.policy: the source hides its eviction policy, so writes fail when memory is full");
        if (CapacityOf(size) < data)
            settings.Warn($"memory.limit: {size} leaves less room than the source has. {LimitFor(data)} would be enough");

        // Redis writes new data files before it deletes the old ones.
        var volume = new MemorySize(RoundUp(2 * size.Bytes, Gibibyte));
        if (volume > platform.VolumeSize)
            settings.Set("platform.storage.size", volume.ToString());
        AddPersistence();
    }

    private static long RoundUp(long bytes, long step) => (bytes + step - 1) / step * step;

    private static long DataOf(InfoReply info) =>
        (info.Number("used_memory") ?? 0) - (info.Number("mem_not_counted_for_evict") ?? 0) - (info.Number("mem_replication_backlog") ?? 0);

    private string ChooseKind(bool isProduction)
    {
        if (profile.IsCluster)
            return "cluster";
        var isAlone = profile.ReplicasPerPrimary == 0;
        if (profile.Sentinels > 0 || (isAlone && isProduction))
            return platform.IsManaged ? "replication" : "sentinel";

        // A managed service persists data only with a replica.
        var persists = profile.Info["aof_enabled"] is "1" || profile.Configuration?.GetValueOrDefault("save") is not "";
        var needsReplica = platform.IsManaged && persists;
        return isAlone && !needsReplica ? "standalone" : "replication";
    }

    private void SetCount(string path, int count, int inSource)
    {
        settings.Set(path, count);
        if (count != inSource)
            settings.Warn($"{path}: is {count}, but the source has {inSource}");
    }

    /// <summary>Returns the <c>maxmemory</c> that a shard needs. A cache that has a limit is full by design, and needs no room to grow.</summary>
    private long DataPerShard(bool isCache)
    {
        var limit = profile.Primaries.Max(info => info.Number("maxmemory") ?? 0);
        var used = profile.Primaries.Max(DataOf);
        if (used <= 0)
            settings.Warn("memory.limit: the source hides its memory use. Set the size that your data needs");
        // A queue is empty most of the time. A limit already covers the peak.
        if (limit == 0)
            used = Math.Max(used, profile.Primaries.Max(info => info.Number("used_memory_peak") ?? 0));
        var needed = Math.Max(limit, isCache && limit > 0 ? used : (long)(used * Headroom));
        return needed * profile.Shards / _shards;
    }

    // Assumes replicas and persistence, so that either can be added later. A service's limit is all for data.
    private long CapacityOf(MemorySize limit) => platform.IsManaged
        ? limit.Bytes
        : MemoryBudget.For(new() { Memory = new() { Limit = limit } }, new SentinelTopology().Shape(new())).Fits.Bytes;

    private MemorySize LimitFor(long data)
    {
        var limit = 128 * Mebibyte;
        while (CapacityOf(new(limit)) < data)
            limit += limit < 2 * Gibibyte ? 128 * Mebibyte : Gibibyte;
        return new(limit);
    }

    private void AddPersistence()
    {
        var hasAof = profile.Info["aof_enabled"] is "1";
        if (profile.Configuration?.GetValueOrDefault("save") is not { } savePoints)
        {
            settings.Set("persistence.mode", "aof");
            if (!hasAof)
                settings.Warn("persistence.mode: is aof, because the source hides whether it saves snapshots. Set none if the data may be lost");
            return;
        }

        var hasSnapshots = savePoints.Length > 0;
        settings.Set("persistence.mode", (hasAof, hasSnapshots) switch
        {
            (true, true) => "both",
            (true, false) => "aof",
            (false, true) => "rdb",
            (false, false) => "none",
        });
        if (hasSnapshots)
            settings.Set("persistence.savePoints", savePoints);
        if (hasAof && profile.Configuration.GetValueOrDefault("appendfsync") is { } fsync)
            settings.Set("persistence.fsync", fsync);
    }
}
