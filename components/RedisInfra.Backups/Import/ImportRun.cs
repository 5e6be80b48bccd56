using System.Net.Sockets;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Imports keys into a deployment from another Redis server or from an RDB file.</summary>
public sealed class ImportRun(RunningDeployment deployment, TimeProvider time)
{
    /// <summary>Whether to convert values whose RDB version the deployment cannot read, as between Redis 8 and Valkey 9. Default: such data is refused.</summary>
    public bool Converts { get; init; }

    /// <summary>Called before anything changes, if the source has data that cannot be loaded, such as search indexes.</summary>
    public Action<string>? Warn { get; init; }

    /// <param name="path">A file such as <c>dump.rdb</c>.</param>
    /// <param name="empties">Whether the deployment's existing keys and function libraries may be deleted first.</param>
    /// <param name="report">Called periodically with the number of keys written.</param>
    /// <exception cref="BackupException">The file is not a valid RDB file, or the deployment cannot accept it. This is checked before anything changes.</exception>
    public async Task<KeyTally> FromFileAsync(string path, bool empties, Action<long> report, CancellationToken stop)
    {
        try
        {
            await using var file = File.OpenRead(path);
            var source = new RdbFileSource(path, file);
            await source.VerifyAsync(stop);
            return await new KeyLoader(deployment, source, empties, Converts, time) { Warn = Warn }.RunAsync(report, stop);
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
            var primaries = await source.FindPrimariesAsync(connection);
            if (follows is not null)
                await RefuseOwnNodesAsync(primaries);
            var scan = new KeyScan(connection, primaries, source.Database);
            if (source.Database > 0)
                Warn?.Invoke($"{source.Address}: the keys of database {source.Database} go to database 0, which the deployment's connection strings use [database-renumbered]");
            if (await scan.ListSkippedDatabasesAsync() is [_, ..] skipped)
                Warn?.Invoke($"{source.Address}: the keys in database {string.Join(", ", skipped)} are not imported. To import all databases, remove the database number from the URL [databases-skipped]");
            using var sync = follows is null ? null : new LiveImportSync(primaries, scan, follows, time);
            if (sync is not null)
                await ListenAsync(sync, source, stop);
            using var keys = new ServerSource(source, primaries, scan, await ServerSource.ReadSlotsAsync(primaries[0]));
            var loader = new KeyLoader(deployment, keys, empties, Converts, time) { Sync = sync, Warn = Warn, ConfirmSource = keys.RequireSameSlotsAsync };
            return await loader.RunAsync(report, stop);
        }
        catch (Exception e) when (RedisFailure.Is(e, stop) || e is IOException or SocketException or InvalidDataException or NotSupportedException)
        {
            throw new BackupException($"{source.Address}: {RedisFailure.ReasonOf(e)}", e);
        }
    }

    // Compares run IDs, because a tunnel or another name can lead to the same server. A service may hide them, so addresses count too.
    private async Task RefuseOwnNodesAsync(IEnumerable<IServer> sources)
    {
        await using var writer = await KeyWriter.ConnectAsync(deployment, time);
        var own = await Task.WhenAll(writer.Primaries.Select(IdentityOfAsync));
        if (own.Intersect(await Task.WhenAll(sources.Select(IdentityOfAsync)), StringComparer.Ordinal).Any())
            throw new BackupException($"--from: is {deployment.Name} itself, so --follow would copy its own writes without end; name another server [import-from-itself]");

        static async Task<string> IdentityOfAsync(IServer server) =>
            (await KeyScan.InfoAsync(server, "server"))["run_id"] is { Length: > 0 } id ? id : EndPointCollection.ToString(server.EndPoint);
    }

    private static async Task ListenAsync(LiveImportSync sync, ImportSource source, CancellationToken stop)
    {
        try
        {
            await sync.ListenAsync(source, stop);
        }
        catch (RefusedException e)
        {
            throw new BackupException($"{source.Address}: refused CLIENT TRACKING (Redis 6 and later): {e.Message}; stop writes to the source and import without --follow", e);
        }
    }
}
