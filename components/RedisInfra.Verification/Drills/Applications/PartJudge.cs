namespace RedisInfra.Verification;

/// <summary>
/// Compares a part of an application with itself before the fault. It is back if it lacks nothing, or only connections
/// whose work the others do. Absence alone never makes it stuck: it must also show that it waited for the old primary.
/// </summary>
internal sealed class PartJudge
{
    private const int MaxNamed = 3;

    /// <summary>A client that follows a redirection strays once. One that strays in this many listings stays there.</summary>
    private const int MinLastingStrays = 3;

    /// <summary>A listing or a sign of life says nothing about the deadline if it is older than this.</summary>
    private static readonly TimeSpan s_maxAge = TimeSpan.FromSeconds(5);

    /// <summary>A client that waited for a node reacts within this time when the node answers again.</summary>
    private static readonly TimeSpan s_prompt = TimeSpan.FromSeconds(2);

    /// <summary>A client may also pause this long after an error, which counts if its connections are missing.</summary>
    private static readonly TimeSpan s_retryTime = TimeSpan.FromSeconds(4);

    /// <summary>A listing shows only each connection's last command, so it takes a while to see all frequent ones.</summary>
    private static readonly TimeSpan s_samplingTime = TimeSpan.FromSeconds(3);

    private readonly PartProgress _progress;
    private readonly ApplicationTracker _tracker;
    private readonly FaultPeriod _period;
    private readonly TimeProvider _time;

    /// <summary>The usual work of those connections that the fault interrupted.</summary>
    private readonly UsualWork _interrupted;

    /// <summary>Until when the part is compared with its usual work.</summary>
    private readonly long _end;

    public PartJudge(PartProgress progress, ApplicationTracker tracker, FaultPeriod period, TimeProvider time)
    {
        (_progress, _tracker, _period, _time) = (progress, tracker, period, time);
        var hasRestingConnections = !Part.Waits && progress.Usual.Connections.Any(tracker.HasRested);
        _interrupted = hasRestingConnections ? progress.Usual.Without(tracker.HasRested) : progress.Usual;
        _end = Math.Min(progress.SettledAt ?? long.MaxValue, period.Deadline);
    }

    public required ClientOrigins Origins { get; init; }

    private ApplicationPart Part => _progress.Part;

    private bool HasArrived => _progress.Arrivals is [var first, ..] && first <= _period.Deadline;

    /// <summary>Whether all its connections were silent while the primary was frozen.</summary>
    private bool HasRested => _interrupted.ConnectionCount == 0;

    private long Recently => _time.Add(_period.Deadline, -s_maxAge);

    private string Waiting => _period.HasHoldExpired ? "waits for the old primary" : "uses a node that is not the primary";

    /// <param name="subject">What the verdict calls the part.</param>
    public PartVerdict Judge(string subject, ErrorJudge errors)
    {
        var runs = errors.RunsOf(_progress).ToList();
        var unsettled = _progress.SettledAt <= _period.Deadline ? null : JudgeUnsettled(subject);
        PartVerdict?[] findings = [JudgeErrors(runs), unsettled, JudgeRejections()];
        return findings.OfType<PartVerdict>().MinBy(finding => finding.Rank) ?? JudgeReturn(subject, runs.ConvertAll(each => each.Run));
    }

    /// <summary>Returns null if what the part lacks does not matter.</summary>
    private PartVerdict? JudgeUnsettled(string subject)
    {
        var shortfall = _progress.ShortfallAt(_end, _progress.Usual);
        var worksLess = HasArrived && WorksLess(shortfall, _progress.Usual);
        if (HasArrived && shortfall.IsEmpty && !worksLess)
            return null;
        if (_period.WasCutShort)
            return new(ApplicationState.Unknown, "not back when the drill failed");
        if (!_tracker.HasListedPrimary(Part.Shard, Recently, _period.Deadline))
            return new(ApplicationState.Unknown, "the new primary did not list its clients") { Doubt = ApplicationDoubt.NotListed };

        var deadline = Seconds(_period.Deadline);
        if (HasWaited())
        {
            return HasArrived
                ? PartlyBack($"{Describe(shortfall)} came back, and the rest {Waiting}")
                : new(ApplicationState.Stuck, $"not back after {deadline}: {subject} {Waiting}");
        }

        if (!HasArrived)
            return Absent(DescribeAbsence(subject));

        // A pool may shrink if it does the same work, and does not grow just as the fault ends.
        var lacksWork = worksLess || LacksWorkOfItsOwn(shortfall) || !shortfall.Commands.IsEmpty;
        if (!lacksWork && !GrewAsFaultEnded(shortfall))
            return null;
        return Absent($"{Describe(shortfall)} came back within {deadline}") with { BackAt = HasRested ? null : FindReturn() };
    }

    /// <summary>Returns whether what is missing at the deadline has shown that it still runs, and depends on the old primary.</summary>
    private bool HasWaited()
    {
        if (!_period.HasHoldExpired)
            return _progress.Strays.Count(at => at > Recently) >= (HasArrived ? MinLastingStrays : 1);
        var strays = _progress.Strays.Where(at => at > _period.Deadline).ToList();
        if (strays.Count >= MinLastingStrays)
            return true;
        if (HasRested)
            return false;
        if (!HasArrived)
            return FollowsRelease(strays.Select(at => (long?)at).Append(GrewAfterHold()).Min());

        // A single stray may be a command that a healthy instance has given up on.
        var shortfall = _progress.ShortfallAt(_end, _interrupted);
        if (LacksWorkOfItsOwn(shortfall))
            return FollowsRelease(shortfall.Instances.Select(_progress.FirstSeenAt).Append(GrewAfterHold()).Min());
        var hasResumedCommand = shortfall.Commands.Any(command => _progress.FirstSeenAt(command) is not null);
        return (hasResumedCommand || WorksLess(shortfall, _interrupted)) && GrewAsFaultEnded(shortfall);
    }

    // A crash breaks all connections at once, so only its timing links a return to the server's restart.
    private bool FollowsRelease(long? at) =>
        _tracker.ReopeningOf(Part.Shard)?.HasRestarted == true ? IsWithin(s_prompt, at) : at is not null;

    private PartVerdict? JudgeErrors(List<(ErrorRun Run, bool IsCertain)> runs)
    {
        var lastsUntil = Math.Min(_period.Deadline, _time.Add(_period.WatchedUntil, -ErrorLog.MaxPause));
        var lasting = runs.Where(each => each.Run.From <= _period.Deadline && each.Run.To > lastsUntil);
        return lasting.OrderByDescending(each => each.IsCertain).FirstOrDefault() switch
        {
            ({ } run, true) => PartlyBack(run.Description),
            ({ } run, false) =>
                new(ApplicationState.Unknown, $"{run.Description}, for it or another client") { Doubt = ApplicationDoubt.Errors },
            _ => null,
        };
    }

    // The pools of the other instances can make up for the connections of one that stays behind.
    private PartVerdict? JudgeRejections()
    {
        var isStillRejected =
            _progress.Rejections.Any(at => _time.GetElapsedTime(at, _period.WatchedUntil) < ApplicationTracker.RejectionAge);
        var wasAwaited = !_period.HasHoldExpired && !_period.WasCutShort;
        return HasArrived && wasAwaited && isStillRejected && _progress.Rejections.Count >= MinLastingStrays
            ? PartlyBack("a connection still writes to the old primary")
            : null;
    }

    private PartVerdict JudgeReturn(string subject, List<ErrorRun> errors)
    {
        if (_progress.KeptConnections)
            return new(ApplicationState.Unaffected);
        var backAt = FindReturn();

        // A primary may still reject writes for a while.
        var writableAt = _period.Writable is { } writable && writable.Shard == Part.Shard ? writable.At : (long?)null;
        if (Part.NeedsPrimary)
            backAt = Math.Max(backAt, writableAt ?? backAt);
        if (HasRested && backAt > _time.Add(writableAt ?? _period.Began, s_samplingTime))
            return Absent(DescribeAbsence(subject));

        foreach (var run in errors.OrderBy(run => run.From))
            backAt = run.From <= _time.Add(backAt, s_samplingTime) ? Math.Max(backAt, run.To) : backAt;
        return new(ApplicationState.Back) { BackAt = backAt, NeededSwitchBack = _progress.SwitchedBackAt <= backAt };
    }

    /// <summary>Returns when the last instance came back. A pool that grows late counts only if work was missing.</summary>
    private long FindReturn()
    {
        var arrivals = _progress.Arrivals.Where(at => at <= _end).ToList();
        var needed = arrivals.Take(Math.Max(1, _interrupted.ConnectionCount)).ToList();
        var complete = FindCompletion(needed);
        var resumed = arrivals.Where(at => at > complete)
            .Prepend(complete)
            .MaxBy(at => _progress.DeficitBetween(complete, at, _interrupted));
        var deviations = resumed <= needed[^1] ? 1 : 2;
        var hasWorkedLess = _progress.WorksLess(complete, resumed, _interrupted, _interrupted.MinShare, deviations);

        // The traffic before the fault may have been unusually high, so the late connection must also have added work.
        var afterwards = _interrupted with { CommandsPerSecond = _progress.CommandsPerSecondFrom(resumed) };
        var hasAddedWork = _progress.WorksLess(complete, resumed, afterwards, share: 1, deviations: 1);
        return hasWorkedLess && hasAddedWork ? resumed : complete;
    }

    /// <summary>Returns when all instances and all waiting connections had appeared.</summary>
    /// <param name="needed">When each of the usual number of connections arrived.</param>
    private long FindCompletion(List<long> needed)
    {
        // A command that appears late, together with a connection, is the work of another process.
        bool IsOwnWork(long at) => at > _time.Add(needed[0], s_samplingTime) && needed.Contains(at);

        var appearances = from trait in _interrupted.Traits
                          let at = _progress.FirstSeenAt(trait)
                          where at <= _end && (trait.NamesInstance || IsOwnWork(at.Value))
                          select at.Value;
        return appearances.Append(Part.Waits ? needed[^1] : needed[0]).Max();
    }

    /// <summary>Returns whether the work before the deadline lacked at least half of what the missing connections had done.</summary>
    private bool WorksLess(Shortfall shortfall, UsualWork expected)
    {
        var from = Math.Max(_progress.Arrivals[0], _time.Add(_end, -PartProgress.Window));
        if (shortfall.Connections == 0)
            return _progress.WorksLess(from, _end, expected, expected.MinShare, deviations: 2);
        var missingShare = (double)shortfall.Connections / expected.ConnectionCount;
        return _progress.WorksLess(from, _end, expected, share: 1 - (missingShare / 2), deviations: 1);
    }

    /// <summary>Returns whether something is missing that no other connection of a pool can replace.</summary>
    private bool LacksWorkOfItsOwn(Shortfall shortfall) => !shortfall.Instances.IsEmpty || (Part.Waits && shortfall.Connections > 0);

    // A switchover back makes healthy pools connect anew.
    private long? GrewAfterHold()
    {
        var grewAt = _period.HasHoldExpired ? _progress.GrewAfter(_period.Deadline) : null;
        return HasArrived && grewAt >= _progress.SwitchedBackAt ? null : grewAt;
    }

    private bool GrewAsFaultEnded(Shortfall shortfall) =>
        IsWithin(shortfall.Connections > 0 ? s_retryTime : s_prompt, GrewAfterHold());

    /// <summary>Returns whether something happened within a time after the disturbed node answered again.</summary>
    private bool IsWithin(TimeSpan timeout, long? at) =>
        at <= _time.Add(_tracker.ReopeningOf(Part.Shard)?.At ?? _period.Deadline, timeout);

    private PartVerdict PartlyBack(string reason) =>
        new(ApplicationState.PartlyBack, $"partly back after {Seconds(_period.Deadline)}: {reason}");

    private static PartVerdict Absent(string detail) => new(ApplicationState.Unknown, detail) { Doubt = ApplicationDoubt.Absent };

    private string DescribeAbsence(string subject)
    {
        if (HasRested)
            return $"{subject} sent nothing while the primary was frozen";
        return _progress.Arrivals is [var first, ..]
            ? $"{subject} paused for {Seconds(first)}, perhaps by itself"
            : $"{subject} ended or fell idle";
    }

    private string NameOf(Trait instance) =>
        instance.Kind == TraitKind.Host ? Origins.Of(new(Node: "", instance.Value, Port: null)).Place : PrintableText.Of(instance.Value);

    private string Describe(Shortfall shortfall)
    {
        if (shortfall.Instances is [var first, ..] missing)
        {
            var all = _progress.Usual.Traits.Count(trait => trait.Kind == first.Kind);
            var names = string.Join(", ", missing.Take(MaxNamed).Select(NameOf));
            return $"only {all - missing.Length} of {all} instances (not {names}{(missing.Length > MaxNamed ? ", ..." : "")})";
        }

        var count = _progress.Usual.ConnectionCount;
        if (shortfall.Connections > 0)
            return $"only {count - shortfall.Connections} of {count} {Part.Noun}s";
        return shortfall.Commands is [var command, ..]
            ? $"only commands other than {PrintableText.Of(command.Value.ToUpperInvariant())}"
            : "only a part of its traffic";
    }

    private string Seconds(long at) => ApplicationText.Seconds(_period.Since(at, _time).TotalMilliseconds);
}
