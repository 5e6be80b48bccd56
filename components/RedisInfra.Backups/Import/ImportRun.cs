using System.Net;
using System.Runtime.CompilerServices;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Imports keys into a deployment from another Redis server or from an RDB file.</summary>
public sealed class ImportRun(RunningDeployment deployment, TimeProvider time)
{
    /// <param name="path">A file such as <c>dump.rdb</c>.</param>
    /// <param name="empties">Whether the deployment's existing keys may be deleted first.</param>
    /// <param name="report">Called periodically with the number of keys written.</param>
    /// <exception cref="BackupException">The file is not a valid RDB file, or the deployment cannot accept it. This is checked before anything changes.</exception>
    public async Task<KeyTally> FromFileAsync(string path, bool empties, Action<long> report, CancellationToken stop)
    {
        try
        {
            await using var file = File.OpenRead(path);
            await using var copy = new CopyingStream(file);
            var reader = new RdbReader(copy);
            var databases = await Task.Run(() => reader.Read(values: false).Where(e => e.Key is not null).Select(e => e.Database).Distinct().ToList(), stop);
            IAsyncEnumerable<RdbEntry> Read()
            {
                file.Position = 0;
                return new RdbReader(file).Read(values: true).ToAsyncEnumerable();
            }

            return await new Refill(deployment, time).RunAsync(new($"{path} ({copy.Sha256})", reader.Version, databases), empties, Read, report, stop);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException or NotSupportedException)
        {
            throw new BackupException($"{path}: {e.Message}", e);
        }
    }

    /// <summary>Imports a snapshot of each source primary, as a new replica would. If the source refuses, as managed services do, copies key by key.</summary>
    /// <param name="follows">
    /// If set, keys written to the source during the import are copied again, until it has had no writes for ten seconds. Called when the initial copy is complete.
    /// </param>
    public async Task<KeyTally> FromServerAsync(ImportSource source, bool empties, Action<long> report, CancellationToken stop, Action? follows = null)
    {
        try
        {
            await using var connection = await ConnectionMultiplexer.ConnectAsync(source.ToOptions());
            var primaries = await PrimariesAsync(connection, source);
            var scan = new KeyScan(connection, primaries);
            using var following = follows is null ? null : new Following(scan, await Task.WhenAll(primaries.Select(p => ListenAsync(source, p, stop))), follows, time);
            var slots = await SlotsAsync(primaries[0]);
            var tally = await CopyAsync(source, primaries, scan, new Refill(deployment, time) { Following = following }, empties, report, stop);
            // One that moved from a primary not yet copied to one that was is missing.
            return string.Equals(await SlotsAsync(primaries[0]), slots, StringComparison.Ordinal)
                ? tally
                : throw new BackupException($"{source.Address}: slots moved during the import, so keys may be missing; import again with --overwrite after resharding has finished [slots-moved]");
        }
        catch (Exception e) when (RedisFailure.Is(e, stop) || e is IOException or InvalidDataException or NotSupportedException)
        {
            throw new BackupException($"{source.Address}: {RedisFailure.ReasonOf(e)}", e);
        }
    }

    private static async Task<KeyTally> CopyAsync(
        ImportSource source, IReadOnlyList<IServer> primaries, KeyScan scan, Refill refill, bool empties, Action<long> report, CancellationToken stop)
    {
        var databases = await scan.DatabasesAsync();
        SnapshotStream first;
        try
        {
            first = await OpenAsync(source, primaries[0], stop);
        }
        catch (RefusedException)
        {
            return await scan.CopyAsync(refill, source.Address.ToString(), databases, empties, report, stop);
        }

        await using var opened = first;
        var reader = new RdbReader(first);
        return await refill.RunAsync(
            new(source.Address.ToString(), reader.Version, databases, Changes: true), empties,
            writer => writer.WriteAsync(ReadAsync(reader, source, primaries.Skip(1), stop), report, stop), stop);
    }

    /// <summary>Which lie together, whoever leads there; nothing outside a cluster.</summary>
    private static async Task<string> SlotsAsync(IServer primary) => primary.ServerType == ServerType.Cluster
        ? string.Join('\n', (await primary.ClusterNodesAsync())!.Nodes.Where(n => !n.IsReplica).Select(n => string.Join(' ', n.Slots)).Order(StringComparer.Ordinal))
        : "";

    private static async IAsyncEnumerable<RdbEntry> ReadAsync(RdbReader first, ImportSource source, IEnumerable<IServer> others, [EnumeratorCancellation] CancellationToken stop)
    {
        foreach (var entry in first.Read(values: true))
            yield return entry;
        // One after the other: a server gives somebody up who doesn't read.
        foreach (var primary in others)
        {
            await using var next = await OpenAsync(source, primary, stop);
            foreach (var entry in new RdbReader(next).Read(values: true))
                yield return entry;
        }
    }

    /// <summary>All of them: a shard that can't be reached would be missing, and nobody notice.</summary>
    private static async Task<IReadOnlyList<IServer>> PrimariesAsync(ConnectionMultiplexer connection, ImportSource source)
    {
        var primaries = connection.GetServers().Where(s => s is { IsConnected: true, IsReplica: false }).ToList();
        if (primaries.Count == 0)
            throw new BackupException($"{source.Address}: is not a primary, or can't be reached; pass the address of the primary");
        if (primaries[0].ServerType != ServerType.Cluster)
            return primaries;
        var owners = (await primaries[0].ClusterNodesAsync())!.Nodes.Where(n => !n.IsReplica && n.Slots.Count > 0).Select(n => n.EndPoint).ToList();
        var missing = owners.Where(owner => !primaries.Exists(p => Equals(p.EndPoint, owner))).ToList();
        return missing.Count == 0
            ? [.. primaries.Where(p => owners.Contains(p.EndPoint))]
            : throw new BackupException($"{source.Address}: its cluster also has keys on {string.Join(", ", missing)}, which can't be reached from here; import from a host that reaches every node");
    }

    private static async Task<SnapshotStream> OpenAsync(ImportSource source, IServer primary, CancellationToken stop) =>
        await SnapshotStream.OpenAsync(await DialAsync(source, primary, stop), source.Credentials, stop);

    private static async Task<ChangeFeed> ListenAsync(ImportSource source, IServer primary, CancellationToken stop)
    {
        try
        {
            return await ChangeFeed.OpenAsync(await DialAsync(source, primary, stop), source.Credentials, stop);
        }
        catch (RefusedException e)
        {
            throw new BackupException($"{source.Address}: refused CLIENT TRACKING (Redis 6 and later): {e.Message}; stop writes to the source and import without --follow", e);
        }
    }

    private static Task<Stream> DialAsync(ImportSource source, IServer primary, CancellationToken stop)
    {
        var (host, port) = primary.EndPoint switch
        {
            DnsEndPoint name => (name.Host, name.Port),
            IPEndPoint address => (address.Address.ToString(), address.Port),
            _ => throw new NotSupportedException($"{primary.EndPoint}"),
        };
        return Dialing.OpenAsync(host, port, source.EncryptionFor(host), stop);
    }
}
