using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Refuses settings that cannot hold the data that a deployment has now. The errors' paths are relative to the deployment.</summary>
internal sealed class CapacityRules(RedisTopology topology, RedisSettings settings)
{
    /// <summary>The share of <c>maxmemory</c> that removing shards may fill. The rest is for writes. <c>rebalance.sh</c> uses the same value.</summary>
    private const double MaxFillRatio = 0.95;

    private const int DefaultDatabases = 16;

    private static readonly long s_mebibyte = MemorySize.Mebibytes(1).Bytes;

    private readonly ExpectedShape _shape = topology.Shape(settings);

    private long MaxMemory => MemoryBudget.For(settings, _shape).MaxMemory.Bytes;

    private string? WrittenDatabases => settings.Directives.GetValueOrDefault("databases").Text;

    /// <summary>Validates only the shards that were counted. A shard that is down never causes an error, so an update can still repair it.</summary>
    public IEnumerable<SettingError> Validate(KeyCensus census) => census.Shards.IsEmpty
        ? []
        : [.. ValidateMemory(census), .. settings.Memory.EvictsAnyKey ? [] : ValidateShards(census), .. ValidateDatabases(census)];

    /// <summary>Returns whether the remaining shards can take the removed shards' data without evicting keys.</summary>
    public bool ShardsFit(KeyCensus census) => !ValidateShards(census).Any();

    private IEnumerable<SettingError> ValidateMemory(KeyCensus census)
    {
        var fullest = census.Shards.Values.MaxBy(shard => shard.Memory)!;
        var isLimitKept = fullest.MaxMemory > 0 && MaxMemory >= fullest.MaxMemory;
        if (MaxMemory >= fullest.Memory || isLimitKept)
            yield break;
        var (path, found, enough) = MemorySettingFor(fullest.Memory);
        yield return new(path, found.ToString(),
            $"results in a maxmemory of {Mebibytes(MaxMemory)}, but {fullest.Node} already uses {Mebibytes(fullest.Memory)}. Set at least {enough}, or delete data first")
        { Code = "memory-in-use" };
    }

    // Assumes that a removed shard's data is spread evenly over its slots. The node scripts measure each key before the first slot moves.
    private IEnumerable<SettingError> ValidateShards(KeyCensus census)
    {
        var removed = census.Shards
            .Where(shard => shard.Key >= _shape.Primaries && shard.Value.Keys > 0)
            .Sum(shard => shard.Value.DataMemory ?? shard.Value.Memory);
        if (_shape.Failover != FailoverMode.Cluster || removed == 0)
            yield break;

        var slotsToGain = Enumerable.Range(0, _shape.Primaries).Select(shard => SlotsToGain(census, shard)).ToArray();
        var growing =
            from shard in census.Shards
            where shard.Key < _shape.Primaries && slotsToGain[shard.Key] > 0
            let gainedBytes = removed * slotsToGain[shard.Key] / slotsToGain.Sum()
            select (Count: shard.Value, Needed: shard.Value.Memory + gainedBytes);
        var (fullest, needed) = growing.DefaultIfEmpty().MaxBy(shard => shard.Needed);
        if (needed <= MaxMemory * MaxFillRatio)
            yield break;

        var (path, _, enough) = MemorySettingFor((long)Math.Ceiling(needed / MaxFillRatio));
        var message = string.Create(
            CultureInfo.InvariantCulture,
            $"the data does not fit. The removed shards hold {Mebibytes(removed)}, so {fullest.Node} would grow from {Mebibytes(fullest.Memory)} to about {Mebibytes(needed)}, "
            + $"which is more than {MaxFillRatio * 100:0}% of its maxmemory of {Mebibytes(MaxMemory)}. Keep {census.Planned} shards, set {path} to at least {enough}, or delete data first");
        yield return new("topology.shards", _shape.Primaries.ToString(CultureInfo.InvariantCulture), message) { Code = "shards-too-small" };
    }

    // After an interrupted move, some shards have their share of the slots already.
    private int SlotsToGain(KeyCensus census, int shard)
    {
        var share = _shape.Slots / _shape.Primaries;
        var owned = census.Shards.GetValueOrDefault(shard)?.Slots ?? (_shape.Slots / census.Planned);
        return Math.Max(0, share - owned);
    }

    // A server does not start with data in a database that it does not have.
    private IEnumerable<SettingError> ValidateDatabases(KeyCensus census)
    {
        var last = census.Shards.Values.MaxBy(shard => shard.LastDatabase)!;
        if (last.LastDatabase < Databases(WrittenDatabases))
            yield break;
        var message = string.Create(
            CultureInfo.InvariantCulture,
            $"{last.Node} has keys in database {last.LastDatabase}. Set at least {last.LastDatabase + 1}, or delete those keys first");
        yield return new("redis.databases", WrittenDatabases, message) { Code = "databases-in-use" };
    }

    /// <summary>Returns the setting that decides <c>maxmemory</c>, its value, and the smallest value that allows that many bytes.</summary>
    private (string Path, MemorySize Found, MemorySize Enough) MemorySettingFor(long bytes)
    {
        if (settings.Memory.MaxMemory is { } maxMemory)
            return ("memory.maxmemory", maxMemory, MemorySize.Mebibytes(Math.Ceiling(bytes / (double)s_mebibyte)));
        var limit = settings.Memory.Limit;
        while (MemoryBudget.For(settings with { Memory = settings.Memory with { Limit = limit } }, _shape).MaxMemory.Bytes < bytes)
            limit = MemorySize.Mebibytes((limit.Bytes / s_mebibyte) + 1);
        return ("memory.limit", settings.Memory.Limit, limit);
    }

    private static int Databases(string? written) => written is null ? DefaultDatabases : int.Parse(written, CultureInfo.InvariantCulture);

    private static string Mebibytes(long bytes) => string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)s_mebibyte:0.0}Mi");
}
