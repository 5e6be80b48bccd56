using System.Globalization;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Checks that a deployment can take a source's data, without changing the deployment's data. Each check throws <see cref="BackupException"/>.</summary>
internal sealed class LoadPreflight(TargetFacts target, SourceSurvey survey, KeyWriter writer)
{
    private const long Mebibyte = 1024 * 1024;

    /// <summary>Memory for the load's own connection and the server's command statistics.</summary>
    private const long WorkingMemory = Mebibyte / 2;

    /// <summary>The margin for errors in the memory estimate, where existing keys are at stake and the limit cannot be raised.</summary>
    private const double SafetyMargin = 1.05;

    /// <summary>The default of <c>proto-max-bulk-len</c>.</summary>
    private const long DefaultValueLimit = 512 * Mebibyte;

    public void CheckDatabases()
    {
        var missing = survey.Databases.Where(d => d >= target.Databases).ToList();
        if (missing.Count == 0)
            return;
        if (target.Service is not null)
        {
            var databases = target.Databases == 1 ? "only database 0" : $"{target.Databases} databases";
            throw new BackupException($"{target.Name}: the service has {databases}, but the source has keys in database {string.Join(", ", missing)}; import each database into a deployment of its own, as in --from rediss://HOST:PORT/{missing[0]} [database-missing]");
        }

        throw new BackupException(target.IsCluster
            ? $"{target.Name}: a cluster has only database 0, but the source has keys in {string.Join(", ", missing)}; choose another topology [cluster-databases]"
            : $"{target.Name}: has {target.Databases} databases, but the source has keys in database {string.Join(", ", missing)}; set `redis.databases` to at least {missing[^1] + 1L} and deploy [database-missing]");
    }

    /// <param name="deletes">Whether existing keys are deleted before the load.</param>
    /// <param name="merges">Whether existing keys stay beside the new ones.</param>
    /// <returns>Whether a primary may get full enough to need the <see cref="LoadHeadroom"/>.</returns>
    public bool CheckMemory(SourceFacts source, bool deletes, bool merges)
    {
        var unowned = survey.Memory.Slots.Count(slot => !target.Shards.Any(s => s.Slots.Contains(slot)));
        if (unowned > 0)
            throw new BackupException($"{target.Name}: is not healthy (no reachable primary has {unowned} of the hash slots that the keys need); run `redisinfra up` to repair it");

        var margin = target.Service is not null && (deletes || merges) ? SafetyMargin : 1;
        long NeededBy(TargetShard primary) => (long)(survey.Memory.BytesIn(primary, source) * margin) + ServerMemory.Overhead(primary.Info) + WorkingMemory
            + (merges ? ServerMemory.OfData(primary.Info) : 0);

        var shard = target.Shards.MaxBy(s => (double)NeededBy(s) - AllowedIn(s, source, merges))!;
        var limit = target.MemoryLimitOf(shard);
        var needed = NeededBy(shard) + survey.Memory.TemporaryBytesIn(shard);
        // Some of the memory in use outlasts a flush, such as the garbage of scripts, and the estimate does not know it.
        var inUse = shard.Info.Number("used_memory") ?? 0;
        if (NeededBy(shard) <= AllowedIn(shard, source, merges))
            return inUse + needed > limit / 2;
        var outcome = shard.Info["maxmemory_policy"] is "noeviction" ? "rejected" : "evicted";
        var overriding = target.Service is null ? "memory.maxmemory" : "platform.sku";
        var inParts = merges ? ". The existing keys count too, so a narrower pattern may fit, or --overwrite without --match" : "";
        throw new BackupException(string.Create(CultureInfo.InvariantCulture,
            $"{target.Name}: the primary {shard.Address} would need about {(double)needed / Mebibyte:0.0} MiB, but its `maxmemory` is {(double)limit / Mebibyte:0.0} MiB, so keys would be {outcome}; raise `memory.limit`, and `{overriding}` if it is set, and deploy{inParts} [data-too-large]"));
    }

    /// <summary>Has each primary parse sample values and compile the function libraries.</summary>
    /// <param name="unverified">All values, if they may be damaged.</param>
    public async Task ProbeAsync(IAsyncEnumerable<RdbEntry>? unverified, CancellationToken stop)
    {
        if (target.Service is not null && survey.Largest > DefaultValueLimit)
            throw new BackupException($"{target.Name}: the source has a value above 512 MiB, and the service's limit cannot be raised; split the key at the source [value-too-large]");
        await writer.AllowValueAsync(Math.Max(survey.Largest, survey.Libraries.Write().ToPayload(RdbFormat.Oldest).Length));
        List<RdbEntry> samples = [RestoreMarker.For(""), .. survey.Samples, .. survey.Streams.All];
        foreach (var shard in target.Shards)
        {
            await RetryWithoutMemoryLimitAsync(shard, async () =>
            {
                foreach (var sample in samples)
                    await ProbeValueAsync(shard, sample, stop);
                await ProbeLibrariesAsync(shard);
            });
        }

        if (unverified is null)
            return;
        await RetryWithoutMemoryLimitAsync(target.Shards[0], async () =>
        {
            var liveKeys = unverified.Where(e => e.Key is not null && !(e.ExpiresAt <= writer.Now.ToUnixTimeMilliseconds()));
            await foreach (var entries in EntryBatches.OfAsync(liveKeys, stop))
                await Task.WhenAll(entries.Select(entry => ProbeValueAsync(target.Shards[0], entry, stop)));
        });
    }

    /// <summary>Returns the highest estimate that is accepted for a primary.</summary>
    private long AllowedIn(TargetShard shard, SourceFacts source, bool merges)
    {
        var limit = target.MemoryLimitOf(shard);
        var headroom = target.Headroom.CeilingFor(limit) - limit;
        // The client library may know a primary under two addresses.
        var capacity = target.Shards.DistinctBy(s => s.ProbeKey, StringComparer.Ordinal).Sum(s => (double)target.MemoryLimitOf(s));
        // The estimate for a full deployment's own data is near the limit, on either side. The rest of the headroom covers its error.
        var tolerance = source.Capacity <= capacity ? headroom * 2 / 3 : 0;
        // An excess could evict the keys that a partial restore is meant to keep.
        if (merges)
            tolerance = Math.Min(tolerance, (limit / 20) + (2 * Mebibyte));
        return limit + Math.Min(tolerance, headroom - survey.Memory.TemporaryBytesIn(shard));
    }

    /// <summary>Runs a probe, and retries without <c>maxmemory</c> if the primary is full, because it will have room once its keys are deleted.</summary>
    private async Task RetryWithoutMemoryLimitAsync(TargetShard shard, Func<Task> probe)
    {
        try
        {
            await probe();
        }
        catch (RedisServerException e) when (RedisFailure.WordOf(e) is "OOM" && target.Service is null)
        {
            await using var limits = new TemporaryLimits(() => [shard.Server]);
            await limits.RaiseAsync(shard.Server, "maxmemory", value: null);
            await probe();
        }
    }

    private async Task ProbeValueAsync(TargetShard shard, RdbEntry entry, CancellationToken stop)
    {
        try
        {
            await writer.ProbeRestoreAsync(shard.ProbeKey, entry.Value, stop);
        }
        catch (RedisServerException e) when (RedisFailure.WordOf(e) is not "OOM")
        {
            var problem = (RedisFailure.WordOf(e), entry.Type) switch
            {
                ("ERR" or "NOPERM", _) when target.Service is not null && RestoreMarker.Is(entry.Key) =>
                    $"the service refuses RESTORE ({RedisFailure.ReasonOf(e)}), as it does with active geo-replication or a restricted access policy; use the service's own import [restore-refused]",
                (not "ERR", _) => $"the primary {shard.Address} rejects writes ({RedisFailure.ReasonOf(e)}); fix that first, with the help of `redisinfra status` [target-rejects-writes]",
                (_, RdbType.Module) => $"can't read the key {entry.QuotedKey}, which has the module data type {entry.ModuleTypeName}; add that module to `modules`, in the source's version or later, and deploy [module-missing]",
                _ => $"{target.Server} can't read the key {entry.QuotedKey} ({RedisFailure.ReasonOf(e)}); the value is damaged, so use another copy of the data [value-unreadable]",
            };
            throw new BackupException($"{target.Name}: {problem}", e);
        }
    }

    private async Task ProbeLibrariesAsync(TargetShard shard)
    {
        if (survey.Libraries.Names.Count == 0)
            return;
        try
        {
            // The server compiles the libraries in order, and installs none of them because the last item is not a library.
            await shard.Server.ExecuteAsync("FUNCTION", "RESTORE", survey.Libraries.Write().Byte(RdbType.Text).ToPayload(RdbFormat.Oldest));
        }
        catch (RedisServerException e) when (RedisFailure.WordOf(e) is "ERR")
        {
            if (!e.Message.Contains("given type is not a function", StringComparison.Ordinal))
                throw new BackupException($"{target.Name}: {target.Server} can't load the source's function libraries ({RedisFailure.ReasonOf(e)}); fix the library at the source, or choose a deployment that runs the source's server and modules [functions-unloadable]", e);
        }
    }
}
