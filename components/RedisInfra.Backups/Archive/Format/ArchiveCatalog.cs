using System.Collections.Immutable;

namespace RedisInfra.Backups;

/// <summary>Finds the ranges of time that an archive can restore. It reads two segments of each range, and the names of the others.</summary>
internal sealed class ArchiveCatalog(SegmentStore segments)
{
    /// <summary>Returns the ranges, newest first.</summary>
    public async Task<ImmutableArray<ArchiveRange>> FindRangesAsync(
        IEnumerable<string> files, ImmutableArray<BackupManifest> backups, CancellationToken stop)
    {
        var complete = await segments.KeepCompleteAsync(backups, stop);
        var ranges = ImmutableArray.CreateBuilder<ArchiveRange>();
        foreach (var linked in Link([.. SegmentStore.NewestFirst(files)]))
            ranges.Add(await AddBasesAsync(linked, complete, stop));
        return ranges.ToImmutable();
    }

    /// <summary>Follows the names' links back from each end. Where two archivers overlapped, the branch that reaches further counts.</summary>
    private static IEnumerable<ImmutableArray<SegmentName>> Link(List<SegmentName> newestFirst)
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
        bool IsBase(BackupManifest backup) => end.Continues(backup)
            && ArchiveRange.FirstMomentOf(backup) <= linked[last].Through
            && start.Shards.All(shard => shard.Parts[0].Start <= shard.SnapshotIn(backup)!.Position!.Offset);

        return new(linked[first..(last + 1)]) { Bases = [.. backups.Where(IsBase)], End = end, Damage = damage };
    }
}
