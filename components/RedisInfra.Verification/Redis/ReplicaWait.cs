using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Waits until planned replicas have a connection's writes. <c>WAIT</c> also counts a follower, such as a migration tool, so
/// beside a follower the replicas' offsets decide.
/// </summary>
internal sealed class ReplicaWait(IRawConnection primary, RunningDeployment deployment, TimeProvider time)
{
    private static readonly TimeSpan s_round = TimeSpan.FromMilliseconds(20);

    /// <summary>Returns how many planned replicas have the writes, once that many have them or the timeout has expired.</summary>
    public async Task<int> ForAsync(int replicas, TimeSpan timeout)
    {
        var began = time.GetTimestamp();
        var written = await ReadAsync();
        var confirmed = await SendWaitAsync(replicas, timeout);
        return await WithoutFollowersAsync(written, confirmed, replicas, timeout - time.GetElapsedTime(began));
    }

    /// <summary>Completes a wait for a caller that has sent <c>INFO replication</c> and <c>WAIT</c> itself.</summary>
    /// <param name="written">The primary's state after the writes.</param>
    /// <param name="confirmed">The reply to <c>WAIT</c>.</param>
    public async Task<int> WithoutFollowersAsync(ReplicationInfo written, int confirmed, int replicas, TimeSpan timeout)
    {
        if (written.Followers(deployment).IsEmpty)
            return confirmed;
        var began = time.GetTimestamp();
        while (confirmed > 0)
        {
            var planned = (await ReadAsync()).PlannedReplicas(deployment).Count(replica => replica.Offset >= written.Offset);
            var hasExpired = confirmed < replicas || time.GetElapsedTime(began) >= timeout;
            if (planned >= replicas || hasExpired)
                return planned;
            // Unlike a pause, a WAIT that blocks makes the replicas acknowledge at once.
            confirmed = await SendWaitAsync(confirmed + 1, s_round);
        }

        return 0;
    }

    private async Task<ReplicationInfo> ReadAsync() => ReplicationInfo.Parse(await primary.AskAsync("INFO", "replication"));

    // A primary that was demoted answers with an error.
    private async Task<int> SendWaitAsync(int replicas, TimeSpan timeout)
    {
        var milliseconds = timeout.TotalMilliseconds.ToString("0", CultureInfo.InvariantCulture);
        var reply = await primary.AskAsync("WAIT", replicas.ToString(CultureInfo.InvariantCulture), milliseconds);
        return reply is [':', .. var count] ? int.Parse(count, CultureInfo.InvariantCulture) : 0;
    }
}
