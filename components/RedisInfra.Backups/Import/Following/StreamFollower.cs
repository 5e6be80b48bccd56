using RedisInfra.Client;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Follows a source through the replication stream of each shard.</summary>
internal sealed class StreamFollower(SourceDeployment source, TimeProvider time) : IChangeFollower
{
    private const int BatchSize = 500;
    private const int PatchBatchSize = 4000;
    private const long AssumedFieldBytes = 1024;
    private const int DrainRounds = 20;

    /// <summary>After this long without the source's position, the writes that have arrived are applied anyway.</summary>
    private static readonly TimeSpan s_slowAnswer = TimeSpan.FromSeconds(1);

    private readonly List<ShardReplay> _shards = [];
    private readonly KeyPositions _keyPositions = new(source);
    private readonly RecopyThrottle _throttle = new(time);
    private ChangeWriter? _target;
    private long _commandsAtLastRound;

    /// <summary>When the source was asked for the last positions that the replay has reached.</summary>
    private long _caughtUpAt = time.GetTimestamp();

    public long Followed => _target?.Commands ?? 0;

    public long CurrentAsOf => Math.Max(_caughtUpAt, _shards.Min(shard => shard.AppliedUntil));

    public int Outdated => _target is null ? 0 : _target.Stale.Count + _target.PartlyStale.Count;

    /// <summary>Requests the next shard's snapshot, has it read, and starts to receive the writes that follow it.</summary>
    /// <exception cref="RefusedException">The source does not allow replication.</exception>
    public async Task AddShardAsync(Action<Stream> readSnapshot, CancellationToken stop)
    {
        var shard = _shards.Count;
        await RequireReadableStreamAsync(source.Primaries[shard]);
        var connection = await source.Settings.DialAsync(source.Addresses[shard], stop);
        try
        {
            await using var interruption = stop.Register(connection.Dispose);
            var snapshot = await SnapshotStream.OpenAsReplicaAsync(connection, source.Settings.Credentials, stop);
            readSnapshot(snapshot);
            _shards.Add(new(new(source, shard, snapshot, time), key => source.ShardOf(key.Name) == shard, new(source, _keyPositions), time));
        }
        catch
        {
            await connection.DisposeAsync();
            stop.ThrowIfCancellationRequested();
            throw;
        }
    }

    public Task<bool> CatchUpAsync(ChangeWriter target, CancellationToken stop) => FollowAsync(target, throttles: false, stop);

    public Task<bool> KeepUpAsync(ChangeWriter target, CancellationToken stop) => FollowAsync(target, throttles: true, stop);

    public async Task ApplyReceivedAsync(ChangeWriter target, CancellationToken stop)
    {
        _target = target;
        foreach (var shard in _shards)
            await shard.ApplyReceivedAsync(target, stop);
    }

    public async Task DrainAsync(ChangeWriter target, CancellationToken stop)
    {
        for (var round = 0; round < DrainRounds; round++)
        {
            await CatchUpAsync(target, stop);
            if (Outdated == 0)
                return;
        }

        throw new IOException("clients are still writing");
    }

    public IReadOnlyCollection<DatabaseKey> ListUncertainKeys() => _target is null ? [] : [.. _target.Stale.Union(_target.PartlyStale.Keys)];

    /// <summary>Halts the replay of a key's shard at a position that it has not passed yet.</summary>
    public Task AdvanceAsync(DatabaseKey key, ReplicationPosition position, ChangeWriter target, CancellationToken stop) =>
        _shards[source.ShardOf(key.Name)].AdvanceAsync(position, target, stop);

    public async ValueTask DisposeAsync()
    {
        foreach (var shard in _shards)
            await shard.DisposeAsync();
    }

    private async Task RequireReadableStreamAsync(IServer primary)
    {
        if (source.Version.Number.Major < 4)
            throw new RefusedException("before Redis 4, a server does not report the position of its replication stream");
        try
        {
            await ScriptReplication.CheckAsync(source, primary);
            await _keyPositions.ReadTableAsync(primary);
        }
        catch (RedisServerException e)
        {
            throw new RefusedException(e.Message);
        }
    }

    private async Task<bool> FollowAsync(ChangeWriter target, bool throttles, CancellationToken stop)
    {
        _target = target;
        await AdvanceAsync(target, stop);
        var due = target.Stale.Where(key => !throttles || !_throttle.Postpones(key.Name)).ToList();
        foreach (var keys in due.Chunk(BatchSize))
            await CopyAsync(Array.FindAll(keys, target.Stale.Contains), target, stop);
        foreach (var keys in target.PartlyStale.Keys.Except(target.Stale).ToList().Chunk(PatchBatchSize))
            await PatchAsync(Array.FindAll(keys, target.PartlyStale.ContainsKey), target, stop);
        var hasChanged = target.Commands > _commandsAtLastRound;
        _commandsAtLastRound = target.Commands;
        return hasChanged;
    }

    private async Task CopyAsync(DatabaseKey[] keys, ChangeWriter target, CancellationToken stop)
    {
        async Task WriteAsync(RdbEntry[] values)
        {
            await target.CopyAsync(values, stop);
            _throttle.NoteCopies(values);
            foreach (var value in values)
                target.MarkCurrent(DatabaseKey.Of(value));
        }

        await VisitValuesAtPositionsAsync(await source.Scan.MeasureIfLimitedAsync(keys), WriteAsync, target, stop);
    }

    private async Task PatchAsync(DatabaseKey[] keys, ChangeWriter target, CancellationToken stop)
    {
        var clock = KeyDump.ClockFor(source.Version, target.Writer);
        var sized = Array.ConvertAll(keys, key => new SizedKey(key, target.PartlyStale[key].Count * AssumedFieldBytes));
        var reads = await source.Scan.ReadWithPositionsAsync(
            sized, (data, key) => KeyPatch.ReadAsync(data, key, [.. target.PartlyStale[key]], clock));
        await VisitAtPositionsAsync(reads, patch => patch.Key, patches => target.PatchAsync(patches, stop), target, stop);
    }

    private async Task VisitValuesAtPositionsAsync(SizedKey[] keys, Func<RdbEntry[], Task> visit, ChangeWriter target, CancellationToken stop)
    {
        var clock = KeyDump.ClockFor(source.Version, target.Writer);
        var reads = await source.Scan.ReadWithPositionsAsync(keys, (data, key) => KeyDump.ReadAsync(data, key, clock));
        await VisitAtPositionsAsync(reads, DatabaseKey.Of, visit, target, stop);
    }

    /// <summary>Halts the replay at each position, and passes what was read there to the visitor.</summary>
    private async Task VisitAtPositionsAsync<T>(
        (T[] Values, ReplicationPosition Position)[] reads, Func<T, DatabaseKey> keyOf, Func<T[], Task> visit,
        ChangeWriter target, CancellationToken stop)
    {
        foreach (var together in reads.GroupBy(read => read.Position).OrderBy(group => group.Key.Offset))
        {
            var values = together.SelectMany(read => read.Values).ToArray();
            await AdvanceAsync(keyOf(values[0]), together.Key, target, stop);
            await visit(values);
        }
    }

    /// <summary>Replays all writes up to now, and copies no key.</summary>
    public async Task AdvanceAsync(ChangeWriter target, CancellationToken stop)
    {
        var askedAt = time.GetTimestamp();
        var asking = KeyScan.AskSourceAsync(() => Task.WhenAll(source.Primaries.Select(p => KeyScan.InfoAsync(p, "replication"))), stop);
        await Task.WhenAny(asking.WaitAsync(s_slowAnswer, time, stop));
        if (!asking.IsCompleted)
            await ApplyReceivedAsync(target, stop);
        foreach (var (shard, info) in _shards.Zip(await asking.WaitAsync(stop)))
            await shard.AdvanceAsync(ReplicationPosition.OfPrimary(info), target, stop);
        _caughtUpAt = askedAt;
    }
}
