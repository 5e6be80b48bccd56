using System.Collections.Immutable;

namespace RedisInfra.Backups.Tests;

/// <summary>What the archiver does over months, without servers.</summary>
public sealed class UnattendedArchiverTests : IDisposable
{
    private static readonly DiskReserve s_noReserve = new(() => null);

    private readonly TemporaryBackupFolder _folder = new();
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public async Task A_refusal_reads_the_credentials_again()
    {
        var store = Unattended(GatedStore.Refusing(_folder.Store, nameof(IBackupStore.ListAsync)));

        await Assert.ThrowsAsync<BackupException>(() => store.ListAsync("test/", CancellationToken.None));
        Assert.Empty(await store.ListAsync("test/", CancellationToken.None));
    }

    [Fact]
    public async Task A_request_that_gets_no_answer_fails()
    {
        var store = Unattended(new GatedStore(_folder.Store, (_, stop) =>
        {
            _time.Advance(TimeSpan.FromHours(1));
            return new TaskCompletionSource().Task.WaitAsync(stop);
        }));

        await Assert.ThrowsAsync<BackupException>(() => store.ListAsync("test/", CancellationToken.None));
        await Assert.ThrowsAsync<BackupException>(() => store.WriteAsync("file", Stream.Null, CancellationToken.None));
        await Assert.ThrowsAsync<BackupException>(() => store.DeleteAsync("file", CancellationToken.None));
    }

    [Fact]
    public async Task A_refused_upload_of_a_stored_segment_blocks_no_later_one()
    {
        var segments = new SegmentStore(GatedStore.Refusing(_folder.Store, nameof(IBackupStore.WriteAsync)), "test", "cache");
        using var spool = new SegmentSpool(segments, long.MaxValue, s_noReserve, TimeProvider.System);
        var shard = new ShardIndex(null, new(new("one", 0), []), default, ImmutableSortedDictionary<int, long>.Empty, []);
        var first = spool.Add(new(SegmentName.ChainStart, [shard]), [], lacksBase: false);
        var second = spool.Add(new(first.Checksum, [shard]), [], lacksBase: false);
        using var stopping = new CancellationTokenSource();

        var uploads = spool.UploadAsync(stopping.Token);

        await Eventually.Equal(second, () => spool.LastStored);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => uploads);
    }

    [Fact]
    public void A_disk_keeps_room_for_the_nodes()
    {
        const long Gib = 1L << 30;
        Assert.InRange(DiskReserve.Of(100 * Gib, DiskReserve.NeededBy(nodes: 3, Gib)), 7 * Gib, 8 * Gib);
        Assert.Equal(Gib, DiskReserve.Of(2 * Gib, DiskReserve.NeededBy(nodes: 3, Gib)));

        var (directory, wholeDisk) = (Path.Combine(_folder.Root, "new"), new DriveInfo(_folder.Root).TotalSize);
        Assert.NotNull(new DiskReserve(() => 1).FindShortage(directory, wholeDisk));
        Assert.Null(s_noReserve.FindShortage(directory, wholeDisk));
    }

    [Theory]
    [InlineData(true, 5)]
    [InlineData(false, 160)]
    public void Only_failed_bases_lengthen_the_wait_for_the_next(bool succeeded, int seconds)
    {
        var spacing = new BaseSpacing(_time);
        for (var attempt = 0; attempt < 6; attempt++)
            spacing.NoteAttempt(succeeded);

        _time.Advance(TimeSpan.FromSeconds(seconds - 1));
        Assert.False(spacing.Allows(isUrgent: true));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.True(spacing.Allows(isUrgent: true));
        Assert.False(spacing.Allows(isUrgent: false));
    }

    [Theory]
    [InlineData(1, 17_280)]
    [InlineData(0, 1_925)]
    public void An_idle_day_has_few_segments_and_a_write_still_waits_only_seconds(int writesPerSecond, int expected)
    {
        var (schedule, segments) = (new SealSchedule(TimeSpan.FromSeconds(5), _time), 0);
        for (var second = 1; second <= 86_400; second++)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            schedule.Observe(second * writesPerSecond, isSettled: true);
            if (!schedule.IsDue)
                continue;
            schedule.NoteSeal();
            segments++;
        }

        Assert.Equal(expected, segments);
        _time.Advance(TimeSpan.FromSeconds(5));
        schedule.Observe(long.MaxValue, isSettled: true);
        Assert.True(schedule.IsDue);
    }

    [Fact]
    public void The_metric_grows_until_the_next_segment_and_is_infinite_without_a_base()
    {
        const string Series = "redisinfra_archive_unarchived_seconds{stack=\"test\",deployment=\"cache\"}";
        var metrics = new ArchiveMetrics("test", "cache", _time);
        Assert.EndsWith($"{Series} +Inf\n", metrics.Describe(), StringComparison.Ordinal);

        metrics.Restorable = new(_time.GetUtcNow(), _time.GetUtcNow(), SegmentName.ChainStart, "checksum");
        _time.Advance(TimeSpan.FromSeconds(90));
        Assert.EndsWith($"{Series} 90.0\n", metrics.Describe(), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private UnattendedStore Unattended(IBackupStore first) => new(first, () => Task.FromResult(_folder.Store), s_noReserve, _time);
}
