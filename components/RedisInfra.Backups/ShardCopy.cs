using System.Collections.Immutable;
using System.IO.Pipelines;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Copies one shard's data to a store, and counts its keys on the way.</summary>
internal sealed class ShardCopy(RunningDeployment deployment, RedisNodes nodes, IBackupStore store, ProgressCounter copied, TimeProvider time)
{
    private static readonly TimeSpan s_catchUpTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);

    public Action<string>? Warn { get; init; }

    /// <summary>Creates the counter of a backup's bytes. It has no total, because a server streams a snapshot while it writes it.</summary>
    public static ProgressCounter CreateCounter(Action<string>? progress, TimeProvider time) =>
        new(progress, bytes => $"copied {bytes / 1e6:#,0.0} MB", time);

    public async Task<BackupFile> TakeAsync(Shard shard, string path, string name, CancellationToken stop)
    {
        var source = await ChooseSourceAsync(shard, stop);
        return await new TransferRetry(nodes, source, Warn).RunAsync(() => CopyAsync(shard, source, path, name, stop), stop);
    }

    private async Task<BackupFile> CopyAsync(Shard shard, RunningNode source, string path, string name, CancellationToken stop)
    {
        await using var snapshot = await nodes.SnapshotAsync(source, stop);
        var guard = new ForkGuard(deployment, nodes, source, Warn, time);
        var file = await guard.RunAsync(token => StoreAsync(snapshot, store, path, name, source.Name, copied, token), stop);
        return file with { Slots = shard.Slots.IsEmpty ? null : string.Join(' ', shard.Slots) };
    }

    /// <summary>Writes an RDB file to the store, and describes it.</summary>
    public static async Task<BackupFile> StoreAsync(
        Stream snapshot, IBackupStore store, string path, string name, string source, ProgressCounter copied, CancellationToken stop)
    {
        // Closing the stream is the only way to cancel a read that is blocked on the server.
        await using var interruption = stop.Register(snapshot.Dispose);
        var pipe = new Pipe();
        var counting = Task.Factory.StartNew(
            () => CopyAndCountKeys(snapshot, pipe.Writer, name, source, copied), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        try
        {
            await store.WriteAsync($"{path}/{name}", pipe.Reader.AsStream(), stop);
            return await counting;
        }
        finally
        {
            await pipe.Reader.CompleteAsync();
            await snapshot.DisposeAsync();
            await Task.WhenAny(counting);
        }
    }

    /// <summary>Chooses a replica that catches up with the primary's current replication offset. Falls back to the primary if no replica does in time.</summary>
    private async Task<RunningNode> ChooseSourceAsync(Shard shard, CancellationToken stop)
    {
        if (shard.Replicas.IsEmpty)
            return shard.Primary;
        var acknowledged = (await nodes.ReplicationAsync(shard.Primary)).Offset;
        var replica = await Polling.UntilAsync(
            () => FindReplicaAtOffsetAsync(shard, acknowledged), found => found is not null, s_catchUpTimeout, s_pause, time, stop);
        return replica ?? shard.Primary;
    }

    private async Task<RunningNode?> FindReplicaAtOffsetAsync(Shard shard, long offset)
    {
        var hasReached = await Task.WhenAll(shard.Replicas.Select(replica => HasReachedOffsetAsync(replica, offset)));
        var index = Array.IndexOf(hasReached, value: true);
        return index < 0 ? null : shard.Replicas[index];
    }

    private async Task<bool> HasReachedOffsetAsync(RunningNode replica, long offset)
    {
        try
        {
            return await nodes.ReplicationAsync(replica) is { LinkUp: true } state && state.Offset >= offset;
        }
        catch (RedisNodeException)
        {
            return false;
        }
    }

    private static BackupFile CopyAndCountKeys(Stream snapshot, PipeWriter writer, string name, string source, ProgressCounter copied)
    {
        try
        {
            using var copy = new CopyingStream(snapshot, writer.AsStream(leaveOpen: true)) { Counter = copied };
            var reader = new RdbReader(copy);
            var (databases, expiring) = (new SortedDictionary<int, long>(), 0L);
            foreach (var entry in reader.Check(ValueCheck.ForBackup()).Where(e => e.Key is not null))
            {
                if (RestoreMarker.Is(entry.Key))
                    throw new BackupException($"{source}: a restore or an import is running or was interrupted; let it finish, or run it again. To back up the partly loaded data, delete the key {RestoreMarker.Key} first [restore-unfinished]");
                databases[entry.Database] = databases.GetValueOrDefault(entry.Database) + 1;
                expiring += entry.ExpiresAt is null ? 0 : 1;
            }

            copy.CopyTo(Stream.Null);
            writer.Complete();
            return new()
            {
                Name = name,
                Node = source,
                Bytes = copy.Count,
                Sha256 = copy.Sha256,
                Format = reader.Version,
                Databases = databases.ToImmutableSortedDictionary(),
                Expiring = expiring,
                Position = reader.Position,
            };
        }
        catch (IOException e)
        {
            // A store would report an IOException as its own failure.
            var failure = new BackupException($"{source}: its snapshot could not be read: {e.Message.TrimEnd('.')}. Check the node's log, and run the backup again", new BrokenTransferException(e));
            writer.Complete(failure);
            throw failure;
        }
        catch (Exception e) when (e is InvalidDataException or NotSupportedException)
        {
            // Such a backup would look complete, and would make retention delete one that can be restored.
            var failure = new BackupException($"{source}: no backup was taken, because its snapshot could not be restored: {e.Message} [backup-unrestorable]", e);
            writer.Complete(failure);
            throw failure;
        }
        catch (Exception e)
        {
            writer.Complete(e);
            throw;
        }
    }
}
