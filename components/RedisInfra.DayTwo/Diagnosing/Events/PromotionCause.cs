using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Finds why a replica was promoted, in its own log and in those of its old primary and the sentinels.</summary>
/// <param name="runs">The runs of all nodes.</param>
/// <param name="promoted">The run of the replica.</param>
internal sealed class PromotionCause(IReadOnlyList<ServerRun> runs, ServerRun promoted, DateTimeOffset at)
{
    // A cluster gives up a switchover after five seconds.
    private static readonly TimeSpan s_switchoverTime = TimeSpan.FromSeconds(6);

    // How long a failover may take after the failure was detected.
    private static readonly TimeSpan s_failoverTime = TimeSpan.FromSeconds(30);

    // The scripts log a takeover after it has succeeded, and the hosts' clocks differ a little.
    private static readonly TimeSpan s_lateness = TimeSpan.FromSeconds(3);

    /// <summary>Whether the server only went back to its role after a switchover had failed, or was reset to an empty cluster node.</summary>
    public bool IsNoFailover
    {
        get
        {
            var isAborted = Find([promoted], s_lateness, entry => entry.Says(LogPhrases.SwitchoverAborted)) is not null;
            var election = LogPhrases.ElectionWon.Or(LogPhrases.Takeover);
            var isElected = Find([promoted], s_lateness, entry => entry.Says(election)) is not null;
            return isAborted || (promoted.Node.Shard is not null && !isElected);
        }
    }

    private IEnumerable<ServerRun> Peers => runs.Where(run => IsPeer(run.Node, promoted.Node));

    private IEnumerable<ServerRun> Sentinels => runs.Where(run => run.Node.Kind == NodeKind.Sentinel);

    /// <summary>Returns whether these are two data nodes that hold the same keys.</summary>
    public static bool IsPeer(RunningNode one, RunningNode other) =>
        one.Kind == NodeKind.Data && other.Kind == NodeKind.Data && one.Shard == other.Shard && one.Name != other.Name;

    public Explanation Explain() =>
        ExplainSwitchover() ?? ExplainFailure() ?? new(EventCause.Unknown, "the logs show neither a failure nor a switchover");

    private Explanation? ExplainSwitchover()
    {
        var byHand = Find(Sentinels, s_switchoverTime, entry => entry.Says(LogPhrases.FailoverRequested));
        var request = Find([promoted], s_switchoverTime, entry => entry.Says(LogPhrases.SwitchoverRequested));
        if (request is null)
            return Explanation.From(EventCause.Operator, byHand);
        var diskFailure = Find(Peers, s_failoverTime, entry => entry.HasCode("disk-switchover"));
        return Explanation.From(EventCause.DiskError, diskFailure) ?? new(EventCause.Rollout, "the primary switched over");
    }

    private Explanation? ExplainFailure()
    {
        var primary = FindOldPrimary();

        // A server that crashed shortly before may have started again as the primary.
        var hasJustStarted = primary?.Start is { } start && at - start.At <= s_failoverTime;
        var earlier = hasJustStarted ? primary!.Previous : null;
        var earlierEnd = earlier?.LastRoleAt(at) is { IsOfPrimary: true } ? earlier.ExplainEnd() : null;
        var keptRunning = primary?.Entries.Any(entry => entry.IsOfServer && entry.At > at) == true;
        var end = keptRunning ? null : primary?.ExplainEnd();
        if (end is not null)
            return Of(primary!, end);

        var refusal = Find([promoted], s_failoverTime, entry => entry.HasCode("fast-failover"))
            ?? Find([promoted], s_switchoverTime, entry => entry.Says(LogPhrases.ConnectionRefused));
        if (refusal is not null)
            return earlierEnd is null ? Explanation.From(EventCause.Crash, refusal) : Of(primary!, earlierEnd);

        var detection = Find(Sentinels, s_failoverTime, entry => entry.Says(LogPhrases.PrimaryDown))
            ?? Find([promoted], s_failoverTime, entry => entry.Says(LogPhrases.ElectionScheduled));
        if (detection is null)
            return null;
        if (Find(Peers, s_failoverTime, entry => entry.Says(LogPhrases.SlowScript)) is { } slowScript)
        {
            var script = slowScript.Message.Split("Script name is: ")[^1].TrimEnd('.');
            return new(EventCause.Unresponsive, $"the script {script} blocked the primary");
        }

        // Such a primary answers even PING with MISCONF, which sentinels take for no answer.
        var lastWrite = primary?.Entries.LastOrDefault(
            entry => entry.At <= at && (entry.Says(LogPhrases.DiskError) || entry.Says(LogPhrases.DiskRecovered)));
        if (lastWrite?.Says(LogPhrases.DiskError) == true)
            return Of(primary!, new(EventCause.DiskError, lastWrite.Message));

        // A primary that has logged nothing since may be blocked, frozen, or on a lost host.
        return keptRunning
            ? new(EventCause.Unresponsive, $"{primary!.Node.Name} kept running, but did not answer in time")
            : new(EventCause.Unknown, "the primary did not answer in time, and its log does not show why");
    }

    private static Explanation Of(ServerRun primary, Explanation end) => end with { Evidence = $"{primary.Node.Name}: {end.Evidence}" };

    // A peer that died as the primary long ago has an earlier last line than its successor.
    public ServerRun? FindOldPrimary() => Peers
        .Where(run => !(run.Next?.Start?.At <= at) && run.LastRoleAt(at) is { IsOfPrimary: true })
        .MaxBy(run => run.LastRoleAt(at)!.At);

    private LogEntry? Find(IEnumerable<ServerRun> logs, TimeSpan age, Func<LogEntry, bool> isWanted) => logs
        .SelectMany(run => run.Entries)
        .LastOrDefault(entry => at - entry.At <= age && entry.At - at <= (entry.Role is null ? s_lateness : TimeSpan.Zero) && isWanted(entry));
}
