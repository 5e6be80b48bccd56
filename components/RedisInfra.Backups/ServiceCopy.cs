using System.Net.Sockets;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Copies a managed service's data to a store. It reads the keys as an import does, so the copy is not a snapshot of one moment.</summary>
internal sealed class ServiceCopy(RunningDeployment deployment, IBackupStore store, Action<string>? progress, TimeProvider time)
{
    /// <summary>Writes the keys of all shards to one file, and returns it with the facts about the servers.</summary>
    public async Task<(BackupFile File, SourceFacts Facts)> TakeAsync(string path, string name, CancellationToken stop)
    {
        try
        {
            // Fails with the cause if this machine cannot use the endpoint.
            await new Verifier(time).CountServiceAsync(deployment, stop);
            var source = ImportSource.Of(deployment);
            await using var connection = await RedisConnector.ConnectAsync(source.ToOptions());
            var primaries = await source.FindPrimariesAsync(connection);
            var slots = await ServerSource.ReadSlotsAsync(primaries[0]);
            var scan = new KeyScan(connection, primaries, only: null, new(time));
            using var keys = new ServerSource(source, primaries, scan, slots, progress, time) { Splits = false };

            var version = RdbFormat.Redis6;
            await foreach (var entry in keys.ReadAsync(time.GetUtcNow, stop))
                version = Math.Max(version, entry.Key is null ? RdbFormat.Oldest : entry.Format);
            await using var file = new RdbFileStream(keys.ReadAsync(time.GetUtcNow, stop).ToBlockingEnumerable(stop), version, keys.Facts.Server!);
            var copied = ShardCopy.CreateCounter(progress, time);
            return (await ShardCopy.StoreAsync(file, store, path, name, deployment.Nodes[0].Name, copied, stop), keys.Facts);
        }
        catch (Exception e) when (RedisFailure.Is(e, stop) || e is SocketException or NotSupportedException)
        {
            throw new BackupException($"{deployment.Name}: {(e as RedisNodeException)?.Reason ?? RedisFailure.ReasonOf(e)}", e);
        }
    }
}
