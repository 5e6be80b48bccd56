using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Turns a base and the archived stream into a backup of one moment. It touches no deployment.</summary>
internal sealed class ArchiveReplay(SegmentStore segments, TemporaryServer server, TimeProvider time)
{
    private const int ConcurrentDownloads = 16;

    /// <summary>A server takes a single file with the AOF's name for an AOF from before Redis 7, which may begin with a snapshot.</summary>
    public static ImmutableArray<string> ServerOptions { get; } =
    [
        "--appendonly", "yes", "--appendfilename", "dump.rdb", "--appendfsync", "no",
        "--aof-load-truncated", "no", "--auto-aof-rewrite-percentage", "0",
    ];

    public Action<string>? Progress { get; init; }

    public Action<string>? Warn { get; init; }

    /// <summary>Gets the bytes of temporary disk space that the replay will need, and throws if it may not use them.</summary>
    public Action<long>? RequireScratch { get; init; }

    /// <exception cref="BackupException">The moment is not in the archive, a file is damaged, or the server could not replay the stream.</exception>
    public async Task<ReplayedBackup> RunAsync(RecoveryPoint point, CancellationToken stop)
    {
        Progress?.Invoke("listing the archive");
        var ownership = await segments.ReadOwnershipAsync(stop);
        var range = await ChooseRangeAsync(ownership, point, stop);
        if (point.Moment > range.To)
            Warn?.Invoke($"{segments.Deployment}: {point} is just after a crash, so the moment of that crash is used [archive-rollback]");
        point = range.Limit(point);
        var check = point.Moment is { } moment ? new MomentCheck(segments.Deployment, moment, Warn) : null;
        check?.CheckFlushes(await ArchivedFlush.ReadAsync(segments, check.Around(range), Warn, stop));
        var start = range.Bases.First(backup => !(ArchiveRange.FirstMomentOf(backup) > point.Moment));
        if (range.Segments[^1].Owner != segments.Owner?.Id)
        {
            ownership.RequireKnownPredecessor(start, ArchiveOwner.OptionFor(start, ownership.OwnerOf(start)));
            ownership.WarnOfOrigin(start, Warn);
        }

        var replayed = new ReplayedBackup { Base = start };
        var inputs = new List<ReplayInput>();
        var gates = new List<RollbackGate>();
        try
        {
            foreach (var (index, shard) in range.End!.Shards.Index())
                inputs.Add(new(shard.SnapshotIn(replayed.Base)!, Path.Combine(replayed.Directory, FileOf(index, "aof"))));
            var names = await ChooseSegmentsAsync(range, replayed.Base, point, stop);
            await CheckScratchAsync(replayed, names[^1], stop);
            gates.AddRange(inputs.Select(input => new RollbackGate(input, point.Moment)));
            await DownloadBaseAsync(replayed.Base, inputs, stop);
            await DownloadStreamAsync(names, gates, stop);
            var marks = gates.ConvertAll(gate => gate.Marks);
            var cuts = StreamCut.Choose(marks, point);
            check?.CheckCuts(marks, cuts);
            foreach (var (input, gate, cut) in inputs.Zip(gates, cuts))
                (check ?? new(segments.Deployment, cut.At, Warn)).CheckRollbacks(input.LostMarks, gate.RolledBackTo, cut);
            await ReplayAsync(replayed, inputs, cuts, stop);
            return replayed;
        }
        catch (Exception e)
        {
            inputs.ForEach(input => input.Dispose());
            replayed.Dispose();
            if (e is InvalidDataException or IOException)
                throw new BackupException($"{segments.Address} can't be replayed in {Path.GetTempPath()}: {e.Message}. Nothing was changed [replay-failed]", e);
            throw;
        }
        finally
        {
            gates.ForEach(gate => gate.Dispose());
        }
    }

    /// <summary>Returns why a replay cannot be trusted, or null. A command that fails does not fail the server's load.</summary>
    public static string? FindFailure(ServerOutput output) => (output.Failure, output.Snapshot, output.Info.Number("unexpected_error_replies")) switch
    {
        ({ } failure, _, _) => $"the temporary server {failure}. It needs the source's modules and databases, and memory for one of its shards",
        (_, null, _) => "an earlier release deployed the temporary server's script. Run the update first",
        (_, _, null) => "the temporary server does not say whether commands failed",
        (_, _, > 0 and var count) => $"{count} commands failed on the temporary server. Use the source's server version and settings",
        _ => null,
    };

    private static string FileOf(int shard, string extension) => string.Create(CultureInfo.InvariantCulture, $"shard-{shard}.{extension}");

    private async Task<ArchiveRange> ChooseRangeAsync(BackupOwnership ownership, RecoveryPoint point, CancellationToken stop)
    {
        string OptionFor(BackupManifest foreign) => ArchiveOwner.OptionFor(foreign, ownership.OwnerOf(foreign));

        var ranges = await new ArchiveCatalog(segments).FindRangesForAsync(point.Moment, ownership.Usable, stop);
        if (ranges.All(range => range.Bases.IsEmpty))
            ownership.RequireData(chosen: null, OptionFor);
        if (ownership.Sharing is { } sharing)
            Warn?.Invoke($"{segments.Deployment}: {sharing}");
        var chosen = new RangeChoice(segments, ranges, ownership.Usable, Warn).Choose(point);
        if (point.Moment is null)
            ownership.RequireData(chosen.AtEnd, OptionFor);
        return chosen;
    }

    private async Task CheckScratchAsync(ReplayedBackup replayed, SegmentName last, CancellationToken stop)
    {
        using var segment = await segments.ReadAsync(last, stop);
        var bytes = ReplayScratch.NeededBy(replayed.Base, segment.Index);
        RequireScratch?.Invoke(bytes);
        ReplayScratch.Require(Path.GetTempPath(), bytes, Warn);
    }

    /// <summary>Returns the segments from the last one before the base to the first one after the moment.</summary>
    private async Task<ImmutableArray<SegmentName>> ChooseSegmentsAsync(
        ArchiveRange range, BackupManifest backup, RecoveryPoint point, CancellationToken stop)
    {
        var all = range.Segments;
        var until = point.Moment + (backup.Shards.Length > 1 ? StreamCut.FlushSpread : TimeSpan.Zero);
        var last = Math.Min(all.TakeWhile(name => !(name.Through >= until)).Count(), all.Length - 1);

        // The clocks give only a guess, which the offsets confirm.
        var first = Math.Clamp(all.TakeWhile(name => name.SealedAt < backup.At).Count() - 1, 0, last);
        while (first > 0)
        {
            using var segment = await segments.ReadAsync(all[first], stop);
            bool BeginsBeforeSnapshot(ShardIndex shard)
            {
                var snapshot = shard.SnapshotIn(backup)!.Position!.InStream;
                var isOnSameHistory = shard.Lineage.End.History == snapshot.History;
                return shard.Lineage.Precedes(snapshot) || (isOnSameHistory && shard.Parts is [var only] && only.Start <= snapshot.Offset);
            }

            if (segment.Index.Shards.All(BeginsBeforeSnapshot))
                break;
            first--;
        }

        return all[first..(last + 1)];
    }

    private async Task DownloadBaseAsync(BackupManifest backup, List<ReplayInput> inputs, CancellationToken stop)
    {
        var copied = new ProgressCounter(Progress, bytes => $"downloaded {bytes / 1e6:#,0.0} of {backup.Bytes / 1e6:#,0.0} MB of the base", time);
        foreach (var input in inputs)
            await input.DownloadBaseAsync(new(segments.Store, backup) { Verified = copied }, stop);
    }

    private async Task DownloadStreamAsync(ImmutableArray<SegmentName> names, List<RollbackGate> gates, CancellationToken stop)
    {
        var counter = new ProgressCounter(Progress, count => $"downloaded {count:#,0} of {names.Length:#,0} segments", time);
        foreach (var batch in names.Chunk(ConcurrentDownloads))
        {
            var downloads = Array.ConvertAll(batch, name => segments.ReadAsync(name, stop));
            try
            {
                foreach (var segment in await Task.WhenAll(downloads))
                    await AppendAsync(segment, gates, stop);
            }
            finally
            {
                foreach (var download in downloads.Where(download => download.IsCompletedSuccessfully))
                    (await download).Dispose();
            }

            counter.Add(batch.Length);
        }
    }

    private static async Task AppendAsync(SegmentFile segment, List<RollbackGate> gates, CancellationToken stop)
    {
        foreach (var (shard, index) in segment.Index.Shards.Index())
            await gates[shard].AppendAsync(index, part => segment.OpenPart(shard, part), stop);
    }

    private async Task ReplayAsync(ReplayedBackup replayed, List<ReplayInput> inputs, List<TimeMark> cuts, CancellationToken stop)
    {
        var reached = cuts.Min(cut => cut.At);
        // The ID names the source in the marker of an unfinished restore, so the same moment resumes it.
        var manifest = replayed.Base with { Id = $"at-{BackupManifest.IdOf(reached)}", At = reached, Shards = [], Memory = 0 };
        var repair = new ClockRepair(server, replayed.Base.Server);
        foreach (var (index, input) in inputs.Index())
        {
            Progress?.Invoke(inputs.Count == 1 ? "replaying the stream" : $"replaying shard {index + 1} of {inputs.Count}");
            input.CutAt(cuts[index]);
            await repair.ApplyAsync(input.Path, input.StreamStart, stop);
            await using var output = await ServerOutput.RunAsync(server, input.Path, ServerOptions, stop);
            File.Delete(input.Path);
            if (FindFailure(output) is { } reason)
                throw new BackupException($"{segments.Deployment}: the stream of {input.Snapshot.Node} was not replayed, because {reason}. Nothing was changed [replay-failed]");
            var file = await StoreAsync(output, replayed.Store, manifest, FileOf(index, "rdb"), input.Snapshot.Node, stop);
            replayed.Expired += output.Info.Number("expired_keys") ?? 0;
            manifest = manifest with
            {
                Shards = manifest.Shards.Add(file with { Slots = input.Snapshot.Slots }),
                Memory = manifest.Memory + ServerMemory.OfData(output.Info),
            };
        }

        replayed.Doubts = [.. repair.Doubts().Select(doubt => $"{doubt} [replay-inexact]")];
        foreach (var doubt in replayed.Doubts)
            Warn?.Invoke($"{segments.Deployment}: {doubt}");
        (replayed.Manifest, replayed.Furthest) = (manifest, cuts.Max(cut => cut.At));
    }

    private async Task<BackupFile> StoreAsync(
        ServerOutput output, IBackupStore store, BackupManifest manifest, string name, string node, CancellationToken stop)
    {
        try
        {
            return await ShardCopy.StoreAsync(output.Snapshot!, store, manifest.Path, name, node, ShardCopy.CreateCounter(Progress, time), stop);
        }
        catch (BackupException e) when (e.Message.EndsWith("[restore-unfinished]", StringComparison.Ordinal))
        {
            throw new BackupException(
                $"{segments.Deployment}: a restore or an import was unfinished at {MomentText.Of(manifest.At)}, so keys would be missing. "
                + "Nothing was changed. Choose a moment before or after it [restore-unfinished]",
                e);
        }
    }
}
