namespace RedisInfra.Backups;

/// <summary>Refuses a moment that can mean two states of the data, and warns of one that is unlikely to be wanted.</summary>
internal sealed class MomentCheck(string deployment, DateTimeOffset moment, Action<string>? warn)
{
    /// <summary>A running archiver notes the time each second.</summary>
    private static readonly TimeSpan s_usualDistance = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan s_longestDistance = TimeSpan.FromSeconds(10);

    /// <summary>Returns the segments whose flushes <see cref="CheckFlushes"/> needs.</summary>
    public IEnumerable<SegmentName> Around(ArchiveRange range) =>
        range.Segments.Where(name => (name.Through - moment).Duration() <= 2 * ArchivedFlush.LongestSpread);

    /// <param name="flushes">Newest first.</param>
    public void CheckFlushes(IEnumerable<ArchivedFlush> flushes)
    {
        if (flushes.FirstOrDefault(flush => flush.At < moment) is not { } last)
            return;
        var before = MomentText.Of(last.At);
        if (moment <= last.Until)
        {
            throw Refuse(
                $"{last.Command} had emptied only some of the shards",
                $"--at {before} for the data before it, or --at {MomentText.Of(last.Until + s_usualDistance)} for the data after it");
        }

        if (!last.ByRestore && moment - last.Until <= ArchivedFlush.LongestSpread)
            Warn($"is after a {last.Command}. For the data before that, pass --at {before} {BackupVerdict.LossCode}");
    }

    /// <param name="shards">Each shard's marks.</param>
    public void CheckCuts(IReadOnlyList<IReadOnlyList<TimeMark>> shards, IReadOnlyList<TimeMark> cuts)
    {
        // The choices of a refusal are marks, and must not be refused for the sake of another shard.
        var isChoice = cuts.Any(cut => cut.At == moment);
        foreach (var (marks, cut) in shards.Zip(cuts).OrderBy(shard => shard.Second.At))
        {
            var next = marks.Where(mark => mark.At > moment).MinBy(mark => mark.At);
            if (moment - cut.At <= s_usualDistance || next?.Offset == cut.Offset)
                continue;
            var earlier = MomentText.Of(cut.At);
            if (moment - cut.At > s_longestDistance && next is not null && !isChoice)
            {
                throw Refuse(
                    "the archiver or a primary was down, so the times of the writes around it are unknown",
                    $"--at {earlier} for the data before them, or --at {MomentText.Of(next.At)} for the data after them");
            }

            Warn($"is in a period in which the archiver noted no time, so {earlier} is used [archive-gap]");
            return;
        }
    }

    public void CheckLostWrites(IEnumerable<TimeMark> lost, TimeMark cut)
    {
        if (lost.Any(mark => cut.At < mark.At && mark.At <= moment))
            Warn($"is just before a failover that lost writes, so those after {MomentText.Of(cut.At)} are left out [archive-gap]");
    }

    private void Warn(string finding) => warn?.Invoke($"{deployment}: {MomentText.Of(moment)} {finding}");

    private BackupException Refuse(string reason, string choices) =>
        new($"{deployment}: at {MomentText.Of(moment)} {reason}. Nothing was changed. Pass {choices} [ambiguous-moment]");
}
