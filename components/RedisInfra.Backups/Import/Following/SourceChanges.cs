using RedisInfra.Client;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Starts to record a source's changes when its keys are downloaded: by replication, or else by client tracking.</summary>
internal sealed class SourceChanges(SourceDeployment source, ImportRun run, TimeProvider time) : IAsyncDisposable
{
    private bool _hasSnapshot;

    public IChangeFollower Follower { get; private set; } = new StreamFollower(source, time);

    /// <summary>Has the next primary's snapshot read. Returns false if the source refuses replication, and is tracked instead.</summary>
    public async Task<bool> TryReplicateAsync(Action<Stream> readSnapshot, CancellationToken stop)
    {
        if (Follower is not StreamFollower stream)
            return false;
        try
        {
            await stream.AddShardAsync(readSnapshot, stop);
            _hasSnapshot = true;
        }
        catch (RefusedException e) when (!_hasSnapshot && e.Message.Split(' ')[0] is not ("BUSY" or "LOADING" or "NOMASTERLINK"))
        {
            await TrackAsync(e.Message.Trim(), stop);
            run.Report?.Invoke($"the source refuses replication ({e.Message.Trim()}), so each changed key is copied whole");
        }

        return _hasSnapshot;
    }

    public ValueTask DisposeAsync() => Follower.DisposeAsync();

    private async Task TrackAsync(string replicationRefusal, CancellationToken stop)
    {
        var tracking = new TrackingFollower(source, time);
        Follower = tracking;
        try
        {
            await tracking.ListenAsync(stop);
        }
        catch (RefusedException e)
        {
            throw new BackupException(
                $"{source.Settings.Address}: refused replication ({replicationRefusal}) and CLIENT TRACKING (Redis 6 and later): {e.Message}; "
                + "stop writes to the source and import without --follow", e);
        }
    }
}
