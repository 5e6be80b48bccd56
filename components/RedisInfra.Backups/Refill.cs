using System.Globalization;
using System.Text;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Has a deployment take keys from elsewhere: nothing is deleted unless told to, and what was interrupted goes on.</summary>
internal sealed class Refill(RunningDeployment deployment, TimeProvider time)
{
    /// <summary>There while keys are written, with what they are from: the next run of the same may begin anew over what an interrupted one left.</summary>
    private const string Marker = "redisinfra:restoring";

    private static readonly byte[] s_marker = Encoding.UTF8.GetBytes(Marker);

    private readonly Verifier _verifier = new(time);

    /// <summary>What comes after all keys are written; null: nothing.</summary>
    public Following? Following { get; init; }

    /// <summary>Whether a snapshot's entry is no key of its users, but the note of a restore that went on when it was taken.</summary>
    public static bool IsMarker(RdbEntry entry) => entry.Key.AsSpan().SequenceEqual(s_marker);

    /// <summary>From what can be read again: so keys that a failover loses meanwhile are found out, whatever clients write.</summary>
    public Task<KeyTally> RunAsync(KeyOrigin source, bool empties, Func<IAsyncEnumerable<RdbEntry>> read, Action<long> report, CancellationToken stop) =>
        RunAsync(source, empties, writer => writer.WriteAsync(read(), report, stop), read, stop);

    /// <param name="source">What the keys are from, and of which form.</param>
    /// <param name="empties">Whether what the deployment holds may be deleted first.</param>
    public Task<KeyTally> RunAsync(KeyOrigin source, bool empties, Func<KeyWriter, Task<KeyTally>> write, CancellationToken stop) =>
        RunAsync(source, empties, write, again: null, stop);

    private async Task<KeyTally> RunAsync(
        KeyOrigin source, bool empties, Func<KeyWriter, Task<KeyTally>> write, Func<IAsyncEnumerable<RdbEntry>>? again, CancellationToken stop)
    {
        if (!deployment.ReachableFromHere || deployment.Service is not null)
            throw new BackupException($"{deployment.Name}: its nodes can't be reached from here");
        if (deployment.Shape.Slots > 0 && source.Databases.Any(d => d > 0))
            throw new BackupException($"{deployment.Name}: a cluster has only database 0, but the source has keys in {string.Join(", ", source.Databases.Where(d => d > 0).Order())}; choose another topology [cluster-databases]");
        try
        {
            await using var writer = await KeyWriter.ConnectAsync(deployment, time);
            await PrepareAsync(writer, source, empties, stop);
            var before = await CountAsync(stop);
            var tally = await write(writer);
            if (Following is not null)
                tally = await Following.RunAsync(writer, tally, stop);
            var now = await CountAsync(stop);
            tally = Judge(tally, before, now, notes: await writer.ReadAsync(Marker, stop) is null ? 0 : 1, writer);
            if (now.Shards.Any(s => s.Value.Process != before.Shards[s.Key].Process))
            {
                // Who took over may have older values, too, and the source's may be others by now.
                if (again is null)
                    throw new BackupException($"{deployment.Name}: a primary changed while keys were loaded, so some may be missing or stale; run the command again with --overwrite [failover-during-restore]");
                await ProveAsync(writer, again(), stop);
            }

            // Only now: what isn't all there is no deployment to take a backup of.
            await writer.DeleteAsync(Marker, database: 0, stop);
            return tally;
        }
        catch (Exception e) when (RedisFailure.Is(e, stop))
        {
            throw new BackupException($"{deployment.Name}: {RedisFailure.ReasonOf(e)}; run the same command again{(source.Changes ? ", with --overwrite" : " to resume")}", e);
        }
    }

    /// <summary>Who took over meanwhile may lack some, and the number doesn't tell where clients write others.</summary>
    private async Task ProveAsync(KeyWriter writer, IAsyncEnumerable<RdbEntry> written, CancellationToken stop)
    {
        if (await writer.CountMissingAsync(written, stop) is > 0 and var missing)
            throw new BackupException($"{deployment.Name}: a primary changed while keys were loaded, and {missing} of them are missing; run the command again with --overwrite [keys-missing]");
    }

    private async Task PrepareAsync(KeyWriter writer, KeyOrigin source, bool empties, CancellationToken stop)
    {
        var census = await CountAsync(stop);
        var room = census.Shards.Values.Sum(s => s.MaxMemory);
        if (room > 0 && source.Memory > room)
            throw new BackupException(string.Create(CultureInfo.InvariantCulture, $"{deployment.Name}: its `maxmemory` is {room >> 20} MiB in total, but the data needs {source.Memory >> 20} MiB; raise `memory.limit`"));
        var marked = census.Keys > 0 ? await writer.ReadAsync(Marker, stop) : null;
        var isSame = marked == source.Name;
        if (isSame && !source.Changes && !empties)
            return;
        var others = census.Keys - (marked is null ? 0 : 1);
        if (others > 0 && !empties)
            throw new BackupException($"{deployment.Name}: holds {others} keys{(isSame ? " from an interrupted import, whose source may have changed since [import-interrupted]" : "")}; add --overwrite to delete them first, or choose an empty deployment [target-not-empty]");
        if (others > 0 && source.Databases.Count == 0)
            throw new BackupException($"{deployment.Name}: holds {others} keys, but {source.Name} is empty, so nothing was deleted; to empty the deployment, run FLUSHALL (`redisinfra connect`) [source-empty]");

        // Whether its servers read the format is found out before anything is deleted, and what is begun is noted when nothing is left.
        await MarkAsync(writer, "", source.Format, stop);
        if (others > 0)
        {
            await writer.EmptyAsync();
            if ((await CountAsync(stop)).Keys is > 0 and var left)
                throw new BackupException($"{deployment.Name}: still holds {left} keys after it was emptied; stop the clients that write to it, and run the same command again");
        }

        await MarkAsync(writer, source.Name, source.Format, stop);
    }

    private async Task MarkAsync(KeyWriter writer, string text, int format, CancellationToken stop)
    {
        try
        {
            await writer.WriteAsync(new(Database: 0, s_marker, ExpiresAt: null, DumpPayload.OfText(Encoding.UTF8.GetBytes(text), format)), stop);
        }
        catch (RedisServerException e) when (e.Message.Contains("payload version", StringComparison.Ordinal))
        {
            throw new BackupException($"{deployment.Name}: its servers are older than the source and can't read its RDB format; upgrade the deployment first", e);
        }
    }

    private async Task<KeyCensus> CountAsync(CancellationToken stop)
    {
        var census = await _verifier.CountAsync(deployment, settles: true, stop);
        return census is { IsWhole: true }
            ? census
            : throw new BackupException($"{deployment.Name}: is not healthy ({census!.Shards.Count(s => s.Value.Leads)} of {census.Planned} shards have a primary); run `redisinfra up` to repair it");
    }

    /// <summary>Keys may expire meanwhile, and clients delete some: servers count that. Nothing else may be missing.</summary>
    /// <param name="notes">Keys that are there and weren't written as such.</param>
    /// <param name="writer">Knows how many of those that were written can have expired.</param>
    private KeyTally Judge(KeyTally tally, KeyCensus before, KeyCensus now, long notes, KeyWriter writer)
    {
        // Who took over meanwhile has counted other things before.
        var same = now.Shards.Where(s => s.Value.Process == before.Shards[s.Key].Process).Select(s => (Is: s.Value, Was: before.Shards[s.Key])).ToList();
        var evicted = same.Sum(s => s.Is.Evicted - s.Was.Evicted);
        // While a source is followed nobody else deletes.
        var deleted = Following is null ? same.Sum(s => Math.Max(0, s.Is.Deletions - s.Was.Deletions)) : 0;
        var there = now.Keys - notes;
        var expired = Math.Clamp(tally.Written - there, 0, writer.Ended + writer.Fading);
        var missing = Math.Max(tally.Written - expired - there, tally.Written - tally.Expiring - writer.Fading - (there - now.Shards.Values.Sum(s => s.Expiring)));
        if (evicted <= 0 && missing <= deleted)
            return tally with { Written = tally.Written - expired, Expiring = Math.Max(0, tally.Expiring - expired), Expired = tally.Expired + expired };
        throw new BackupException(string.Create(CultureInfo.InvariantCulture, $"{deployment.Name}: {tally.Written} keys were written but {there} were found: ")
            + (evicted > 0 ? $"{evicted} were evicted; raise `memory.limit`" : "a failover may have lost some")
            + "; run the command again with --overwrite [key-count-differs]");
    }
}
