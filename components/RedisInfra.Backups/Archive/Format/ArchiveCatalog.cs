using System.Collections.Immutable;

namespace RedisInfra.Backups;

/// <summary>Finds the ranges of time that an archive can restore. It reads two segments of each range, and the names of the others.</summary>
internal sealed class ArchiveCatalog(SegmentStore segments)
{
    /// <summary>A running archiver takes a base about once a day. Listing a longer time hour by hour would save nothing.</summary>
    private static readonly TimeSpan s_longestBaseAge = TimeSpan.FromDays(2);

    /// <summary>Returns the ranges, newest first.</summary>
    public async Task<ImmutableArray<ArchiveRange>> FindRangesAsync(
        IEnumerable<string> files, ImmutableArray<BackupManifest> backups, CancellationToken stop)
    {
        var complete = await segments.KeepCompleteAsync(backups, stop);
        var ranges = ImmutableArray.CreateBuilder<ArchiveRange>();
        foreach (var linked in Link([.. SegmentStore.NewestFirst(segments.WithoutForeign(files, backups))]))
        {
            var range = await AddBasesAsync(linked, complete, stop);
            while (range is not null)
            {
                ranges.Add(range);
                range = await FindLostBranchAsync(range, complete, stop);
            }
        }

        return ranges.ToImmutable();
    }

    /// <summary>
    /// Returns the ranges that decide how a moment is restored. A week has over 100,000 segments, so only the hours since the moment's
    /// base are listed, if they hold one unbroken chain. A gap, a crash or a second site needs the whole archive.
    /// </summary>
    /// <param name="moment">Null for the newest, which is judged against all earlier ranges.</param>
    public async Task<ImmutableArray<ArchiveRange>> FindRangesForAsync(
        DateTimeOffset? moment, ImmutableArray<BackupManifest> backups, CancellationToken stop)
    {
        var nearestBase = backups.FirstOrDefault(backup => ArchiveRange.FirstMomentOf(backup) <= moment);
        if (moment is { } at && at - nearestBase?.At < s_longestBaseAge)
        {
            var nearby = await FindRangesAsync(await segments.ListFilesAsync(nearestBase!.At, at, stop), backups, stop);
            if (nearby is [{ Damage: null } only] && only.Contains(at) && only.Bases.Contains(nearestBase))
                return nearby;
        }

        return await FindRangesAsync(await segments.ListFilesAsync(stop), backups, stop);
    }

    /// <summary>Follows the names' links back from each end. Where two archivers overlapped, the branch that reaches further counts.</summary>
    public static IEnumerable<ImmutableArray<SegmentName>> Link(List<SegmentName> newestFirst)
    {
        var unused = newestFirst.DistinctBy(name => name.Checksum, StringComparer.Ordinal).ToDictionary(name => name.Checksum, StringComparer.Ordinal);
        var stored = unused.Keys.ToHashSet(StringComparer.Ordinal);
        var continued = newestFirst.Select(name => name.Previous).ToHashSet(StringComparer.Ordinal);
        foreach (var end in newestFirst.Where(name => !continued.Contains(name.Checksum)))
        {
            var linked = new Stack<SegmentName>();
            var checksum = end.Checksum;
            while (unused.Remove(checksum, out var name))
            {
                linked.Push(name);
                checksum = name.Previous;
            }

            var isSideBranch = stored.Contains(checksum);
            if (!isSideBranch)
                yield return [.. linked];
        }
    }

    /// <summary>Returns the latest part of a range's segments that only a base from before a rollback can restore.</summary>
    private async Task<ArchiveRange?> FindLostBranchAsync(
        ArchiveRange range, ImmutableArray<BackupManifest> backups, CancellationToken stop)
    {
        if (range.End is null)
            return null;
        var until = range.Bases.IsEmpty ? range.To : range.From;
        var earlier = backups.Where(backup => ArchiveRange.FirstMomentOf(backup) < until).ToList();
        if (earlier.Count == 0 || await segments.TryReadIndexAsync(range.Segments[0], stop) is not { } start)
            return null;
        foreach (var backup in earlier.Where(start.BeginsBefore))
        {
            if (await LostBranch.FindAsync(segments, range.Segments, backup, stop) is { } branch)
                return branch with { Bases = [.. earlier.Where(other => IsBaseOf(branch, start, other))] };
        }

        return null;
    }

    private static bool IsBaseOf(ArchiveRange range, SegmentIndex start, BackupManifest backup) =>
        range.End!.Continues(backup) && ArchiveRange.FirstMomentOf(backup) <= range.To && start.BeginsBefore(backup);

    private async Task<ArchiveRange> AddBasesAsync(
        ImmutableArray<SegmentName> linked, ImmutableArray<BackupManifest> backups, CancellationToken stop)
    {
        var (first, last) = (0, linked.Length - 1);
        SegmentIndex? end = null;
        while (last >= 0 && (end = await segments.TryReadIndexAsync(linked[last], stop)) is null)
            last--;
        var damage = last + 1 < linked.Length ? segments.DescribeDamage(linked[last + 1]) : null;
        if (end is null)
            return new(linked) { Damage = damage };

        SegmentIndex? start;
        while ((start = await segments.TryReadIndexAsync(linked[first], stop)) is null)
            first++;
        var range = new ArchiveRange(linked[first..(last + 1)]) { End = end, Damage = damage };
        return range with { Bases = [.. backups.Where(backup => IsBaseOf(range, start, backup))] };
    }
}
