using System.Globalization;
using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>The capabilities and limits of the primaries that a restore or import writes to.</summary>
/// <param name="Format">The RDB version that all primaries read.</param>
/// <param name="Databases">The number of databases.</param>
/// <param name="ListpackLimits">For each listpack type, the number of elements above which the servers expand a value to a hash table.</param>
internal sealed record TargetFacts(
    string Name,
    IReadOnlyList<TargetShard> Shards,
    ServerVersion Server,
    int Format,
    bool IsCluster,
    int Databases,
    IReadOnlyDictionary<byte, long> ListpackLimits)
{
    /// <summary>The servers' default for each of <see cref="ListpackLimits"/>.</summary>
    private const int DefaultListpackLimit = 128;

    /// <summary>The managed service that runs the primaries, whose configuration can be neither read nor changed. Null for self-hosted nodes.</summary>
    public RunningService? Service { get; init; }

    public required LoadHeadroom Headroom { get; init; }

    /// <summary>How long a primary may be blocked before it is failed over. Zero if RedisInfra sets no such timeout.</summary>
    public TimeSpan FailoverTimeout { get; init; }

    public bool HasFunctions => Format >= RdbFormat.Oldest;

    public static async Task<TargetFacts> ReadAsync(RunningDeployment deployment, IEnumerable<IServer> primaries)
    {
        var (name, service) = (deployment.Name, deployment.Service);
        var shards = (await Task.WhenAll(primaries.Select(TargetShard.ReadAsync))).OfType<TargetShard>().ToList();
        if (shards.Count == 0)
            throw new BackupException($"{name}: is not healthy (no primary answers); run `redisinfra up` to repair it");

        // Query every primary, because their RDB versions differ during an upgrade.
        var formats = await Task.WhenAll(shards.Select(async shard => (Shard: shard, Format: await ReadFormatAsync(shard.Server, service))));
        var (oldest, format) = formats.MinBy(f => f.Format);
        async Task<long> SettingAsync(string directive, long onService = DefaultListpackLimit)
        {
            if (service is not null)
                return onService;
            return await oldest.Server.ConfigGetAsync(directive) is [var found] ? long.Parse(found.Value, CultureInfo.InvariantCulture) : 0;
        }

        var isCluster = oldest.Server.ServerType == ServerType.Cluster;
        var databases = isCluster ? 1 : (int)await SettingAsync("databases", onService: service?.Databases ?? 1);
        var listpackLimits = new Dictionary<byte, long>
        {
            [RdbType.HashListpack] = await SettingAsync("hash-max-listpack-entries"),
            [RdbType.SortedSetListpack] = await SettingAsync("zset-max-listpack-entries"),
            [RdbType.SetListpack] = await SettingAsync("set-max-listpack-entries"),
        };
        return new(name, shards, ServerVersion.Of(oldest.Info), format, isCluster, databases, listpackLimits)
        {
            Service = service,
            Headroom = new(deployment),
            FailoverTimeout = service is null && deployment.Shape.ReplicasPerPrimary > 0 ? deployment.Shape.Detection : TimeSpan.Zero,
        };
    }

    public int SlotOf(RedisKey key) => IsCluster ? Shards[0].Server.Multiplexer.HashSlot(key) : 0;

    /// <summary>Returns the bytes that a primary may use. If it reports no limit, that is its share of the service's capacity.</summary>
    public long MemoryLimitOf(TargetShard primary)
    {
        if (primary.Info.Number("maxmemory") is > 0 and var limit)
            return Headroom.NormalLimit(limit);
        if (Service?.Capacity is not { } capacity)
            return long.MaxValue;
        return capacity * primary.Slots.Count / Shards.SelectMany(s => s.Slots).Distinct().Count();
    }

    /// <summary>Returns the server's RDB version, which is in the footer of every dump. A service without functions is treated as Redis 6.</summary>
    private static async Task<int> ReadFormatAsync(IServer server, RunningService? service)
    {
        try
        {
            var dump = await server.ExecuteAsync("FUNCTION", "DUMP");
            return DumpPayload.VersionOf((byte[])dump!);
        }
        catch (RedisServerException e) when (service is not null && !KeyWriter.IsTransient(e))
        {
            return RdbFormat.Redis6;
        }
    }
}
