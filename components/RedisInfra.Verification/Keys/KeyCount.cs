using System.Text.Json.Serialization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>A node's key count from <c>INFO</c>, with the counters that can explain keys removed since it started.</summary>
internal sealed record KeyCount
{
    /// <summary>A node that uses less than this fraction of <c>maxmemory</c> is assumed not to evict.</summary>
    private const double EvictionThreshold = 0.9;

    private const string NoHistory = "0000000000000000000000000000000000000000";

    public required string Node { get; init; }

    /// <summary>Whether the node is a primary.</summary>
    [JsonIgnore]
    public bool IsPrimary { get; init; }

    /// <summary>The stored name. The embedded state and the deployment record spell it in different cases, so an attribute cannot give it.</summary>
    [JsonInclude]
    private bool Leads { get => IsPrimary; init => IsPrimary = value; }

    public long Keys { get; init; }

    /// <summary>The highest database index that has keys.</summary>
    public int LastDatabase { get; init; }

    /// <summary>The number of keys with a TTL.</summary>
    public long Expiring { get; init; }

    /// <summary>The average remaining TTL of those keys; zero if unknown.</summary>
    public TimeSpan LifeLeft { get; init; }

    /// <summary>Keys that expired or were evicted, and calls that may have removed one, since the process started.</summary>
    public long Removed { get; init; }

    /// <summary>The part of <see cref="Removed"/> that counts command calls.</summary>
    internal long Deletions { get; init; }

    /// <summary>Keys that were evicted since the process started.</summary>
    public long Evicted { get; init; }

    /// <summary>The number of FLUSHALL and FLUSHDB calls since the process started.</summary>
    public long Flushed { get; init; }

    /// <summary>How long the process has run.</summary>
    public TimeSpan Uptime { get; init; }

    /// <summary>Whether writes can currently cause evictions.</summary>
    public bool Evicts { get; init; }

    /// <summary>The memory that counts towards <c>maxmemory</c>, in bytes.</summary>
    public long Memory { get; init; }

    /// <summary>The part of <see cref="Memory"/> that would move with the keys, without the empty process and its buffers; null if unknown.</summary>
    public long? DataMemory { get; init; }

    /// <summary>The number of slots that a cluster's primary owns; null for other nodes, or if unknown.</summary>
    public int? Slots { get; init; }

    /// <summary>Whether a cluster's primary is importing or migrating a slot.</summary>
    internal bool MovesSlots { get; init; }

    /// <summary>The current <c>maxmemory</c>; 0 if there is no limit.</summary>
    public long MaxMemory { get; init; }

    /// <summary>The server's <c>run_id</c>, which changes on restart.</summary>
    public string Process { get; init; } = "";

    /// <summary>The replication ID (<c>master_replid</c>) that the offset refers to.</summary>
    public string History { get; init; } = "";

    public long Offset { get; init; }

    /// <summary>The replication ID before the last promotion (<c>master_replid2</c>), valid up to the former offset.</summary>
    public string FormerHistory { get; init; } = "";

    public long FormerOffset { get; init; }

    /// <summary>Returns whether the replication history is unbroken since the earlier count, so that only clients, expiry and eviction can have removed keys.</summary>
    public bool Continues(KeyCount earlier) =>
        (string.Equals(History, earlier.History, StringComparison.Ordinal) && Offset >= earlier.Offset)
        || (string.Equals(FormerHistory, earlier.History, StringComparison.Ordinal) && FormerOffset > earlier.Offset);

    internal static KeyCount Parse(RunningNode node, string text) => Of(node, InfoReply.Parse(text));

    internal static KeyCount Of(RunningNode node, InfoReply info)
    {
        var byIndex = info.ParseDatabases();
        var databases = byIndex.Values;
        var averageTtls = databases.Where(d => d.Number("expires") > 0).Select(d => d.Number("avg_ttl") ?? 0);
        var maxMemory = info.Number("maxmemory") ?? 0;
        var deletions = Removals.Calls(info, Removals.KeyCommands);
        var memory = (info.Number("used_memory") ?? 0) - (info.Number("mem_not_counted_for_evict") ?? 0);
        return new()
        {
            Node = node.Name,
            IsPrimary = info["role"] is "master",
            Keys = databases.Sum(d => d.Number("keys") ?? 0),
            LastDatabase = byIndex.Keys.DefaultIfEmpty().Max(),
            Expiring = databases.Sum(d => d.Number("expires") ?? 0),
            LifeLeft = TimeSpan.FromMilliseconds(averageTtls.DefaultIfEmpty().Min()),
            Removed = (info.Number("expired_keys") ?? 0) + (info.Number("rdb_last_load_keys_expired") ?? 0)
                + (info.Number("evicted_keys") ?? 0) + deletions,
            Deletions = deletions,
            Evicted = info.Number("evicted_keys") ?? 0,
            Flushed = Removals.Calls(info, Removals.FlushCommands),
            Uptime = TimeSpan.FromSeconds(info.Number("uptime_in_seconds") ?? 0),
            Evicts = maxMemory > 0 && memory > maxMemory * EvictionThreshold && info["maxmemory_policy"] is not "noeviction",
            Memory = memory,
            DataMemory = ServerMemory.OfData(info),
            MaxMemory = maxMemory,
            Process = info["run_id"],
            History = info["master_replid"],
            Offset = info.Number("master_repl_offset") ?? 0,
            FormerHistory = info["master_replid2"] is NoHistory ? "" : info["master_replid2"],
            FormerOffset = info.Number("second_repl_offset") ?? 0,
        };
    }
}
