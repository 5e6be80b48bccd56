using System.Collections.Immutable;

namespace RedisInfra.Backups;

/// <summary>What <c>backups</c> shows of a deployment's archive.</summary>
/// <param name="Ranges">The periods that can be restored, newest first.</param>
/// <param name="Flushes">Newest first. A flush's time is the value of <c>--at</c> that restores the moment before it.</param>
internal sealed record ArchiveListing(string Deployment, ImmutableArray<ArchiveListing.Period> Ranges, ImmutableArray<ArchivedFlush> Flushes)
{
    /// <summary>Returns null if the deployment has no archive.</summary>
    /// <param name="backups">The deployment's backups, newest first.</param>
    public static async Task<ArchiveListing?> ReadAsync(
        SegmentStore segments, ImmutableArray<BackupManifest> backups, Action<string> warn, CancellationToken stop)
    {
        var files = await segments.ListFilesAsync(stop);
        if (files.IsEmpty)
            return null;
        var found = await new ArchiveCatalog(segments).FindRangesAsync(files, backups, stop);
        foreach (var damage in found.Select(range => range.Damage).OfType<string>())
            warn($"{damage} [backup-damaged]");
        var ranges = found.Where(range => !range.Bases.IsEmpty).ToList();
        var flushes = await ArchivedFlush.ReadAsync(segments, ranges.SelectMany(range => range.Segments), warn, stop);
        return new(
            segments.Deployment,
            [.. ranges.Select(range => new Period(range.From, range.To, range.AtEnd.Keys))],
            [.. flushes.Where(flush => ranges.Exists(range => range.Contains(flush.At)))]);
    }

    /// <param name="Keys">The number of keys at the end.</param>
    internal sealed record Period(DateTimeOffset From, DateTimeOffset To, long? Keys);
}
