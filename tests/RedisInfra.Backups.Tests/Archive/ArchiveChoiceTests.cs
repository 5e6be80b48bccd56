using System.Collections.Immutable;
using System.Security.Cryptography;

namespace RedisInfra.Backups.Tests;

/// <summary>Which moments an archive offers, on stored segments without a stream. Each segment stands for a minute and 100 bytes.</summary>
public sealed class ArchiveChoiceTests : IDisposable
{
    private static readonly DateTimeOffset s_start = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly TemporaryBackupFolder _folder = new();
    private readonly List<string> _warnings = [];
    private BackupOwner? _owner;

    private SegmentStore Segments => new(_folder.Store, "test", "cache") { Owner = _owner };

    [Fact]
    public async Task A_moment_in_a_gap_or_outside_the_archive_is_refused()
    {
        await StoreChainAsync("one", from: 0, to: 10, keys: 100);
        await StoreChainAsync("two", from: 20, to: 30, keys: 100);

        Assert.Equal(Minute(10), (await ChooseAsync(Minute(5))).To);
        Assert.Equal(Minute(30), (await ChooseAsync(moment: null)).To);
        foreach (var minute in new[] { -1, 15, 31 })
            await AssertRefusedAsync(Minute(minute), "2027-01-01T00:10:00.000Z ... 2027-01-01T00:30:00.000Z ... [archive-gap]");
    }

    [Fact]
    public async Task A_moment_is_found_without_listing_the_rest_of_the_archive()
    {
        const int Day = 24 * 60;
        async Task<int> CountListedSegmentsAsync()
        {
            var store = new ListingStore(_folder.Store);
            var backups = await Segments.ListBackupsAsync(CancellationToken.None);
            var ranges = await new ArchiveCatalog(new(store, "test", "cache")).FindRangesForAsync(Minute((5 * Day) + 3), backups, CancellationToken.None);
            Assert.Equal(Minute((5 * Day) + 5), Assert.Single(ranges).To);
            return store.Listed.Count(name => SegmentName.Parse(name) is not null);
        }

        await StoreChainAsync("wanted", from: 5 * Day, to: (5 * Day) + 5, keys: 100);
        var alone = await CountListedSegmentsAsync();
        foreach (var day in Enumerable.Range(0, 10).Except([5]))
            await StoreChainAsync($"day-{day}", from: day * Day, to: (day * Day) + 2, keys: 100);

        Assert.Equal(alone, await CountListedSegmentsAsync());
    }

    [Fact]
    public async Task A_missing_segment_refuses_the_moments_after_it_until_the_next_base()
    {
        var names = await StoreChainAsync("one", from: 0, to: 10, keys: 100);
        File.Delete(PathOf(names[4]));

        await AssertRefusedAsync(moment: null, "missing ... 2027-01-01T00:04:00.000Z ... [archive-gap]");
        await AssertRefusedAsync(Minute(7), "[archive-gap]");
        Assert.Equal(Minute(4), (await ChooseAsync(Minute(3))).To);

        await StoreBaseAsync("one", minute: 8, keys: 100);
        Assert.Equal(Minute(8).AddSeconds(1), (await ChooseAsync(moment: null)).From);
    }

    [Fact]
    public async Task A_damaged_last_segment_refuses_only_the_latest_moment()
    {
        var names = await StoreChainAsync("one", from: 0, to: 10, keys: 100);
        await File.AppendAllTextAsync(PathOf(names[^1]), "x");

        await AssertRefusedAsync(moment: null, "2027-01-01T00:09:00.000Z ... [backup-damaged]");
        Assert.Equal(Minute(9), (await ChooseAsync(Minute(9))).To);
    }

    [Fact]
    public async Task Two_archivers_that_overlap_leave_one_range()
    {
        var names = await StoreChainAsync("one", from: 0, to: 10, keys: 100);
        await StoreSegmentsAsync("one", from: 8, to: 12, keys: 101, names[7].Checksum);

        var range = Assert.Single(await FindRangesAsync());
        Assert.Equal((12, Minute(12)), (range.Segments.Length, range.To));
    }

    [Fact]
    public async Task A_backup_from_beyond_a_branch_is_no_base()
    {
        await StoreSegmentsAsync("new", from: 0, to: 10, keys: 100, SegmentName.ChainStart, ancestors: new ReplicationPosition("old", 500));
        await StoreBaseAsync("old", minute: 4, keys: 100);
        await StoreBaseAsync("old", minute: 6, keys: 100);

        Assert.Equal(Minute(4), Assert.Single((await ChooseAsync(moment: null)).Bases).At);
    }

    [Fact]
    public async Task The_latest_moment_is_never_that_of_a_source_that_has_lost_its_keys()
    {
        await StoreChainAsync("lost", from: 0, to: 10, keys: 100);
        await StoreChainAsync("empty", from: 20, to: 30, keys: 0);
        await StoreBaseAsync("empty", minute: 25, keys: 1); // taken during an update's checks
        Assert.Equal(Minute(10), (await ChooseAsync(moment: null)).To);
        MessageAssert.Contains("[backup-after-loss]", Assert.Single(_warnings));

        await StoreChainAsync("refilled", from: 40, to: 50, keys: 3);
        await AssertRefusedAsync(moment: null, "3 keys ... 100 keys ... 2027-01-01T00:10:00.000Z ... [backup-after-loss]");
        Assert.Equal(Minute(50), (await ChooseAsync(Minute(50))).To);
    }

    [Fact]
    public async Task An_archive_that_ends_before_the_newest_backup_is_not_the_latest()
    {
        await StoreChainAsync("one", from: 0, to: 10, keys: 100);
        await StoreBaseAsync("other", minute: 600, keys: 100);

        await AssertRefusedAsync(moment: null, "[archive-late]");
    }

    [Fact]
    public async Task A_replacement_is_not_the_latest_however_many_keys_it_has_gained()
    {
        await StoreChainAsync("lost", from: 0, to: 10, keys: 100);
        await StoreBaseAsync("new", minute: 20, keys: 0);
        await StoreSegmentsAsync("new", from: 20, to: 30, keys: 500, SegmentName.ChainStart);
        await AssertRefusedAsync(moment: null, "--at 2027-01-01T00:10:00.000Z ... --at 2027-01-01T00:30:00.000Z ... [ambiguous-moment]");

        await StoreChainAsync("restarted", from: 40, to: 50, keys: 500);
        await AssertRefusedAsync(moment: null, "--at 2027-01-01T00:10:00.000Z ... --at 2027-01-01T00:50:00.000Z ... [ambiguous-moment]");
    }

    [Fact]
    public async Task A_replacement_that_had_a_restore_is_the_latest_with_a_warning()
    {
        await StoreChainAsync("lost", from: 0, to: 10, keys: 100);
        await StoreBaseAsync("new", minute: 20, keys: 0);
        await StoreSegmentsAsync("new", from: 20, to: 30, keys: 500, SegmentName.ChainStart, wasLoaded: true);

        Assert.Equal(Minute(30), (await ChooseAsync(moment: null)).To);
        MessageAssert.Contains("--at 2027-01-01T00:10:00.000Z ... [archive-gap]", Assert.Single(_warnings));
    }

    [Fact]
    public async Task A_moment_at_which_two_sites_wrote_is_refused()
    {
        await StoreChainAsync("old", from: 0, to: 10, keys: 100);
        await StoreChainAsync("new", from: 5, to: 12, keys: 90);

        await AssertRefusedAsync(Minute(7).AddSeconds(1), "90 keys ... 100 keys ... [ambiguous-moment]");
        await AssertRefusedAsync(moment: null, "[ambiguous-moment]");
    }

    [Fact]
    public async Task The_status_promises_only_what_a_restore_can_reach()
    {
        Task<ArchiveLag> ReadAsync() => ArchiveLag.ReadAsync(Segments, days: 7, new FakeTimeProvider(Minute(30)), CancellationToken.None);

        await StoreChainAsync("one", from: 0, to: 10, keys: 100);
        var names = await StoreChainAsync("two", from: 20, to: 30, keys: 100);
        var whole = await ReadAsync();
        Assert.Equal((TimeSpan.Zero, null, Minute(0).AddSeconds(1)), (whole.Lag, whole.Problem, whole.Since));
        Assert.Equal([(Minute(10), Minute(20).AddSeconds(1))], whole.Gaps);

        File.Delete(PathOf(names[4]));
        Assert.Equal(TimeSpan.FromMinutes(6), (await ReadAsync()).Lag);

        _folder.Files.Where(file => file.EndsWith(".rdb", StringComparison.Ordinal)).ToList().ForEach(File.Delete);
        Assert.True(await ReadAsync() is { Lag: null, Problem: not null });
    }

    [Theory]
    [InlineData(7, "20:100 15:100 12:100 1:100", "12 13 15 19", "20 15 12")]
    [InlineData(2, "20:100 15:100 12:100 1:100", "15 19", "20 15")]
    [InlineData(7, "20:0 12:0 5:0 3:0 1:100", "1 2 3 12 13 15 19", "20 12 3 1")] // an empty source expires no good chain
    [InlineData(7, "1:100", "1 2 3 12 13 15 19", "1")]
    public void The_archive_keeps_its_days_and_the_period_before_a_loss(int reach, string daysAndKeys, string keptDays, string keptBases)
    {
        int[] days = [0, 1, 2, 3, 12, 13, 15, 19];
        var pairs = daysAndKeys.Split(' ').Select(pair => Array.ConvertAll(pair.Split(':'), int.Parse));
        var bases = pairs.Select(pair => BaseOf("one", pair[0] * 24 * 60, pair[1]) with { IsBase = true }).ToList();

        var retention = new ArchiveRetention(bases, reach, s_start.AddDays(20));

        Assert.Equal(keptDays, string.Join(' ', days.Where(day => retention.KeepsHour(s_start.AddDays(day)))));
        Assert.Equal(keptBases, string.Join(' ', bases.Where(retention.Keeps).Select(backup => (backup.At - s_start).Days)));
    }

    [Fact]
    public async Task Pruning_outlasts_a_refusal_and_leaves_the_oldest_moment_restorable()
    {
        await StoreChainAsync("one", from: 0, to: 3, keys: 100);
        await StoreChainAsync("two", from: 600, to: 605, keys: 100);
        var time = new FakeTimeProvider(Minute(602).AddDays(1));
        var log = new ArchiverLog("cache", _warnings.Add, _warnings.Add, time);
        var immutable = new SegmentStore(GatedStore.Refusing(_folder.Store, nameof(IBackupStore.DeleteAsync)), "test", "cache");

        await new ArchivePruner(immutable, days: 1, log, time).PruneAsync(CancellationToken.None);
        MessageAssert.Contains("[archive-not-pruned]", Assert.Single(_warnings));
        await new ArchivePruner(Segments, days: 1, log, time).PruneAsync(CancellationToken.None);

        Assert.True(Assert.Single(await FindRangesAsync()).Contains(Minute(602)));
        Assert.Single(await Segments.ListBackupsAsync(CancellationToken.None));
    }

    [Fact]
    public async Task Another_projects_archive_is_neither_continued_nor_restored_and_is_listed_apart()
    {
        _owner = new("b", "billing", "port 6379");
        await StoreChainAsync("billing", from: 0, to: 12, keys: 900);
        _owner = new("a", "shop", "port 6379");
        await StoreChainAsync("shop", from: 1, to: 10, keys: 100);

        Assert.Equal(100, (await ChooseAsync(moment: null)).AtEnd.Keys);
        Assert.Equal(Minute(10), (await Segments.FindRecentAsync(Minute(12), CancellationToken.None))!.Through);
        var stored = await new BackupCatalog(_folder.Store).ListAsync("test/", CancellationToken.None);
        var listings = await ArchiveListing.ReadAllAsync(_folder.Store, stored, _warnings.Add, CancellationToken.None);
        Assert.Equal([("a", 100), ("b", 900)], listings.Select(listing => (listing.Owner!.Id, Assert.Single(listing.Ranges).Keys!.Value)));
        Assert.Empty(_warnings);
    }

    [Fact]
    public async Task Pruning_takes_the_deployments_files_of_an_earlier_release_and_no_one_elses()
    {
        await StoreChainAsync("stranger", from: 0, to: 3, keys: 100);
        _owner = new("b", "billing", "port 6379");
        await StoreChainAsync("billing", from: 4, to: 7, keys: 100);
        var others = _folder.Files.ToList();
        _owner = null;
        await StoreChainAsync("before-upgrade", from: 8, to: 11, keys: 100);
        _owner = new("a", "shop", "port 6379");
        await StoreChainAsync("shop", from: 12, to: 15, keys: 100);
        var old = _folder.Files.Except(others, StringComparer.Ordinal).ToList();
        await StoreBaseAsync("shop", minute: 600, keys: 100);
        await StoreSegmentsAsync("shop", from: 2100, to: 2101, keys: 100, "earlier", ancestors: new ReplicationPosition("before-upgrade", 1100));
        var time = new FakeTimeProvider(Minute(2101));

        await new ArchivePruner(Segments, days: 1, new("cache", _warnings.Add, _warnings.Add, time), time).PruneAsync(CancellationToken.None);

        Assert.All(others, file => Assert.True(File.Exists(file), file));
        Assert.DoesNotContain(old, File.Exists);
        MessageAssert.Contains("[backup-not-pruned]", Assert.Single(_warnings));
    }

    [Fact]
    public async Task The_count_of_backups_never_deletes_a_base()
    {
        var own = await StoreBaseAsync("one", minute: 0, keys: 100);
        await StoreBaseAsync("one", minute: 1, keys: 100, isBase: false);
        var newest = await StoreBaseAsync("one", minute: 2, keys: 100, isBase: false);

        await new BackupCatalog(_folder.Store).PruneAsync(newest, keep: 1, CancellationToken.None);

        Assert.Equal([newest.Id, own.Id], (await Segments.ListBackupsAsync(CancellationToken.None)).Select(backup => backup.Id));
    }

    public void Dispose() => _folder.Dispose();

    private static DateTimeOffset Minute(int minute) => s_start.AddMinutes(minute);

    private static BackupManifest BaseOf(string history, int minute, long keys) =>
        TestBackups.Of(Minute(minute), keys, new(history, 100 * minute, Database: 0, Minute(minute)));

    private string PathOf(SegmentName name) => Path.Combine(_folder.Root, "test@archive", "cache", name.ToString());

    private Task<BackupManifest> StoreBaseAsync(string history, int minute, long keys, bool isBase = true) =>
        _folder.StoreAsync(BaseOf(history, minute, keys) with { IsBase = isBase, Owner = _owner });

    private async Task<List<SegmentName>> StoreChainAsync(string history, int from, int to, long keys)
    {
        await StoreBaseAsync(history, from, keys);
        return await StoreSegmentsAsync(history, from, to, keys, SegmentName.ChainStart);
    }

    private async Task<List<SegmentName>> StoreSegmentsAsync(
        string history, int from, int to, long keys, string previous, bool wasLoaded = false,
        params ImmutableArray<ReplicationPosition> ancestors)
    {
        var names = new List<SegmentName>();
        for (var minute = from + 1; minute <= to; minute++)
        {
            StreamPart part = new(100 * (minute - 1), []);
            var shard = new ShardIndex(Slots: null, new(new(history, 100 * minute), ancestors), Minute(minute), TestBackups.DatabasesOf(keys), [part]);
            using var file = new MemoryStream();
            SegmentFile.Write(file, new(previous, [shard with { WasLoaded = wasLoaded }]), [[Stream.Null]]);
            var checksum = SegmentName.ChecksumOf(Convert.ToHexStringLower(SHA256.HashData(file.ToArray())));
            names.Add(new(Minute(minute), Minute(minute), previous, checksum) { Owner = _owner?.Id });
            file.Position = 0;
            await Segments.WriteAsync(names[^1], file, CancellationToken.None);
            previous = names[^1].Checksum;
        }

        return names;
    }

    private async Task<ImmutableArray<ArchiveRange>> FindRangesAsync() => await new ArchiveCatalog(Segments).FindRangesAsync(
        await Segments.ListFilesAsync(CancellationToken.None), await Segments.ListBackupsAsync(CancellationToken.None), CancellationToken.None);

    private async Task<ArchiveRange> ChooseAsync(DateTimeOffset? moment)
    {
        var backups = await Segments.ListBackupsAsync(CancellationToken.None);
        var ranges = await new ArchiveCatalog(Segments).FindRangesForAsync(moment, backups, CancellationToken.None);
        return new RangeChoice(Segments, ranges, backups, _warnings.Add).Choose(new(moment));
    }

    private async Task AssertRefusedAsync(DateTimeOffset? moment, string facts) =>
        MessageAssert.Contains(facts, (await Assert.ThrowsAsync<BackupException>(() => ChooseAsync(moment))).Message);
}
