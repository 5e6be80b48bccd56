using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Gives up a snapshot before its fork gets the node OOM-killed. The server ends the fork when its reader disconnects.</summary>
internal sealed class ForkGuard(RunningDeployment deployment, RedisNodes nodes, RunningNode node, Action<string>? warn, TimeProvider time)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_firstReportTime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_trackingTimeout = TimeSpan.FromSeconds(1);

    private bool _hasWarned;

    /// <summary>Runs the copy of a snapshot, and cancels it if necessary.</summary>
    /// <exception cref="BackupException">The node came close to its memory limit.</exception>
    public async Task<BackupFile> RunAsync(Func<CancellationToken, Task<BackupFile>> copy, CancellationToken stop)
    {
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(stop);
        // A store may block its thread.
        var copying = Task.Run(() => copy(abort.Token), CancellationToken.None);
        if (await WatchAsync(copying) is not { } expected)
            return await copying;
        await abort.CancelAsync();
        await Task.WhenAny(copying);
        if (copying.IsCompletedSuccessfully)
            return await copying;
        throw new BackupException(
            $"{node.Name}: the backup was given up, because writes during the snapshot were about to take the node to an estimated "
            + $"{expected >> 20} of its {deployment.MemoryLimit >> 20} MiB. Back up over a faster link or while there are fewer writes, or leave more "
            + "room between `memory.maxmemory` and `memory.limit` [backup-out-of-memory]", copying.Exception);
    }

    /// <summary>Returns the memory that the node is about to use, or null if the copy or the fork ended in time.</summary>
    private async Task<long?> WatchAsync(Task copying)
    {
        if (deployment.MemoryLimit is not { } limit)
        {
            WarnOnce("its limit is unknown until the next update");
            return null;
        }

        var began = time.GetTimestamp();
        ForkMemory? memory = null;
        bool? hitsFewKeys = null;
        for (; !copying.IsCompleted; await Task.WhenAny(copying, Task.Delay(s_interval, time, CancellationToken.None)))
        {
            if (await TrySampleAsync() is not { } info)
                continue;
            if (info["rdb_bgsave_in_progress"] is "0")
                return null;
            memory ??= new(info, limit);
            if (!memory.IsNearLimit(info, time.GetElapsedTime(began)))
                continue;
            var isReportDue = time.GetElapsedTime(began) < s_firstReportTime && memory.IsMostlyGuessed;
            var awaitsReport = isReportDue && (hitsFewKeys ??= await WritesHitFewKeysAsync());
            if (!awaitsReport)
                return memory.Expected;
        }

        return null;
    }

    /// <summary>Listens to the written keys for a moment. Writes that keep hitting the same keys copy far less than the worst case.</summary>
    private async Task<bool> WritesHitFewKeysAsync()
    {
        async Task<long?> CountChangesAsync() => (await TrySampleAsync())?.Number("rdb_changes_since_last_save");

        using var timeout = new CancellationTokenSource(s_trackingTimeout, time);
        try
        {
            await using var connection = await RawConnectionFactory.OpenAsync(deployment, node, deployment.Tls, timeout.Token);
            using var feed = await ChangeFeed.OpenAsync(connection, nodes.OperatorCredentials, timeout.Token);
            var before = await CountChangesAsync();
            await Task.Delay(s_interval, time, timeout.Token);
            var changes = await CountChangesAsync() - before;
            return await feed.AnswersAsync(s_trackingTimeout, time, timeout.Token) && feed.Take().Keys.Count < changes * 3 / 4;
        }
        catch (Exception e) when (RedisFailure.IsLinkFailure(e) || RedisFailure.Is(e))
        {
            return false; // without evidence, the worst case stands
        }
    }

    private async Task<InfoReply?> TrySampleAsync()
    {
        try
        {
            return InfoReply.Parse(await nodes.TextAsync(node, Login.Operator, "INFO", "memory", "persistence", "stats"));
        }
        catch (RedisNodeException e)
        {
            WarnOnce(e.Reason);
            return null;
        }
    }

    private void WarnOnce(string reason)
    {
        if (!_hasWarned)
            warn?.Invoke($"{node.Name}: the backup could not watch the node's memory: {reason} [backup-memory-unwatched]");
        _hasWarned = true;
    }
}
