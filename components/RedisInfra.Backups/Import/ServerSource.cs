using System.Runtime.CompilerServices;
using RedisInfra.Client;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Downloads a server's keys once, so that they can be checked first, and so that a failure of the source cannot interrupt the load.</summary>
/// <param name="slots">The source's slot assignment when the import began.</param>
internal sealed class ServerSource(
    ImportSource source, IReadOnlyList<IServer> primaries, KeyScan scan, string slots, Action<string>? progress, TimeProvider time)
    : IKeySource, IDisposable
{
    private readonly ProgressCounter _downloaded = new(progress, keys => $"downloaded {keys:#,0} keys", time);
    private EntrySpool? _spool;
    private bool _hasModuleData;

    /// <summary>Whether a large value is returned in pieces.</summary>
    public bool Splits { get; init; } = true;

    /// <summary>Has the next primary's snapshot read as a replica that stays connected, or returns false. Null for a single copy.</summary>
    public Func<Action<Stream>, CancellationToken, Task<bool>>? TryReplicate { get; init; }

    /// <summary>Runs when all keys are downloaded, and before any is loaded.</summary>
    public Func<ServerSource, Task>? OnDownloaded { get; init; }

    public OrphanKeys Orphans { get; } = new();

    /// <summary>Whether a primary was read key by key, because it refused to send a snapshot.</summary>
    public bool WasScanned { get; private set; }

    public string Name => source.Address.ToString();

    public bool IsLive => true;

    public SourceFacts Facts { get; private set; } = new();

    public async IAsyncEnumerable<RdbEntry> ReadAsync(Func<DateTimeOffset> now, [EnumeratorCancellation] CancellationToken stop)
    {
        if (_spool is null)
        {
            _spool = new();
            progress?.Invoke("waiting for the source's keys");
            await KeyScan.AskSourceAsync(() => DownloadAsync(_spool, now, stop), stop);
            if (OnDownloaded is not null)
                await OnDownloaded(this);
        }

        foreach (var entry in _spool.Read())
            yield return entry;
    }

    /// <summary>Returns the slot ranges of each primary, one line per primary. Empty outside a cluster.</summary>
    public static async Task<string> ReadSlotsAsync(IServer primary)
    {
        if (primary.ServerType != ServerType.Cluster)
            return "";
        var cluster = (await primary.ClusterNodesAsync())!;
        // A joining node counts as a primary without slots until its role is known.
        var slotsByPrimary = cluster.Nodes.Where(n => !n.IsReplica && n.Slots.Count > 0).Select(n => string.Join(' ', n.Slots));
        return string.Join('\n', slotsByPrimary.Order(StringComparer.Ordinal));
    }

    /// <summary>Fails if slots have moved. A slot that moved to a primary that was already copied is missing from the copy.</summary>
    public async Task RequireSameSlotsAsync()
    {
        var currentSlots = await KeyScan.AskSourceAsync(() => ReadSlotsAsync(primaries[0]));
        if (!string.Equals(currentSlots, slots, StringComparison.Ordinal))
            throw SlotsMoved(source);
    }

    public static BackupException SlotsMoved(ImportSource source) => new(
        $"{source.Address}: slots are moving or have moved, so keys may be missing. Let the resharding finish, or finish an abandoned "
        + "one with `redis-cli --cluster fix`. Then run the command again, an import with --overwrite [slots-moved]");

    public void Dispose() => _spool?.Dispose();

    private async Task<SourceFacts> DownloadAsync(EntrySpool spool, Func<DateTimeOffset> now, CancellationToken stop)
    {
        var before = await Task.WhenAll(primaries.Select(p => KeyScan.InfoAsync(p)));
        var listsLibraries = true;
        // Copy one primary at a time, because a server disconnects a replica that does not read its snapshot.
        foreach (var primary in primaries)
        {
            if (TryReplicate is not null && await TryReplicate(snapshot => CopySnapshot(primary, snapshot, spool, stop), stop))
                continue;
            if (await TryCopySnapshotAsync(primary, spool, stop))
                continue;
            WasScanned = true;
            var knownOrphans = Orphans.Count;
            await foreach (var entry in scan.ReadAllAsync(primary, Orphans, now, stop).SelectMany(key => Splits ? ValueReader.Split(key) : [key]))
                spool.Add(_downloaded.CountKey(entry));
            if (Orphans.Count == knownOrphans && scan.Slots is not null)
                await Orphans.AddUnlistedAsync(source, primary, scan.Slots[primary], stop);
            var libraries = await scan.ReadLibrariesAsync();
            listsLibraries &= libraries is not null;
            foreach (var code in libraries?.Code ?? [])
                spool.Add(new(Database: 0, Key: null, ExpiresAt: null, code));
        }

        await RequireSameSlotsAsync();
        var after = await Task.WhenAll(primaries.Select(p => KeyScan.InfoAsync(p)));
        // A SCAN cursor means nothing to another process, so a scan that went on after a failover has skipped keys.
        if (WasScanned && before.Zip(after).Any(info => info.First["run_id"] != info.Second["run_id"]))
            throw new BackupException($"{source.Address}: a primary changed while its keys were read, so some may be missing; run the same command again [source-failed-over]");
        // The source's memory use says nothing about one database among several.
        var isPartial = (await scan.ListSkippedDatabasesAsync()).Count > 0;
        var memory = isPartial ? 0 : Math.Max(before.Sum(ServerMemory.OfData), after.Sum(ServerMemory.OfData));
        Facts = new(ServerVersion.Of(before[0]), memory, IsCluster: slots.Length > 0, ListsLibraries: listsLibraries, HasModuleData: _hasModuleData);
        return Facts;
    }

    /// <summary>Returns false if the server refuses to send a snapshot, as managed services do.</summary>
    private async Task<bool> TryCopySnapshotAsync(IServer primary, EntrySpool spool, CancellationToken stop)
    {
        await using var connection = await source.DialAsync(primary, stop);
        try
        {
            await using var snapshot = await SnapshotStream.OpenAsync(connection, source.Credentials, stop);
            CopySnapshot(primary, snapshot, spool, stop);
            return true;
        }
        catch (RefusedException)
        {
            return false;
        }
    }

    private void CopySnapshot(IServer primary, Stream snapshot, EntrySpool spool, CancellationToken stop)
    {
        var reader = new RdbReader(snapshot) { Splits = Splits };
        foreach (var entry in reader.Read(values: true))
        {
            stop.ThrowIfCancellationRequested();
            if (scan.Select(entry) is not { } selected)
                continue;
            if (selected.Key is null || scan.IsOwner(primary, selected.Key))
                spool.Add(_downloaded.CountKey(selected));
            else if (selected.StartsKey)
                Orphans.Add(DatabaseKey.Of(selected), expires: selected.ExpiresAt is not null);
        }

        _hasModuleData |= reader.HasModuleData;
    }
}
