namespace RedisInfra.Backups.Tests;

/// <summary>
/// What a deployment restores and deletes in a shared folder. A history has one backup a day from day 0, each named by
/// its owner: we, a "lost" or "twin" deployment of our stack file, one with our project's "name" only, "billing", or
/// "?" for none. "old" names no owner but has our replication ID, "empty" is ours without keys, and "-" is no backup.
/// </summary>
public sealed class BackupOwnerTests : IDisposable
{
    private const string Foreign = "[backup-of-other-deployment]";

    private readonly TemporaryBackupFolder _folder = new();
    private readonly List<string> _warnings = [];

    [Theory]
    [InlineData("we billing billing", 0, 0, "billing ... [backup-folder-shared]")]
    [InlineData("we twin", 0, 0, "[backup-folder-shared]")]
    [InlineData("lost lost", 2, 1, Foreign)]
    [InlineData("lost - empty", 1, 0, Foreign)]
    [InlineData("lost twin", 2, 1, Foreign)] // lost twice
    [InlineData("lost billing", 2, 0, Foreign)]
    [InlineData("? ?", 0, 1, "no owner")]
    [InlineData("? we", 0, 1, "")]
    [InlineData("we old", 0, 1, "")]
    public async Task The_newest_backup_of_the_deployment_or_of_a_predecessor_is_restored(string history, int created, int day, string warning)
    {
        await StoreAsync(history);

        Assert.Equal(Day(day), (await CatalogOf(created).FindAsync("test", "cache", name: null, CancellationToken.None)).At);
        if (warning == "")
            Assert.Empty(_warnings);
        else
            MessageAssert.Contains(warning, string.Join('\n', _warnings));
    }

    [Theory]
    [InlineData("billing", 1, 0)]
    [InlineData("name", 1, 0)]
    [InlineData("- twin", 0, 1)] // it was still running when we were created
    [InlineData("lost twin lost", 3, 1)]
    [InlineData("billing empty", 1, 0)]
    [InlineData("we ?", 0, 1)]
    public async Task Any_other_backup_must_be_named(string history, int created, int day)
    {
        await StoreAsync(history);
        var (catalog, id) = (CatalogOf(created), BackupManifest.IdOf(Day(day)));

        var refusal = await Assert.ThrowsAsync<BackupException>(() => catalog.FindAsync("test", "cache", name: null, CancellationToken.None));

        MessageAssert.Contains($"--backup {id} ... {Foreign}", refusal.Message);
        Assert.Equal(id, (await catalog.FindAsync("test", "cache", id, CancellationToken.None)).Id);
    }

    [Fact]
    public async Task The_common_project_name_makes_a_predecessor_only_after_a_loss_of_keys()
    {
        var earlier = new BackupOwner("earlier", "redisinfra", "port 6379");
        var id = (await _folder.StoreAsync(TestBackups.Of(Day(0), keys: 100) with { Owner = earlier })).Id;
        Task<BackupManifest> FindAsync(BackupOwner owner, string? name = null) =>
            new BackupCatalog(_folder.Store) { Owner = owner }.FindAsync("test", "cache", name, CancellationToken.None);

        var later = earlier with { Id = "later", Since = Day(1) };
        var refusal = await Assert.ThrowsAsync<BackupException>(() => FindAsync(later));

        MessageAssert.Contains($"--backup {id} ... {Foreign}", refusal.Message);
        Assert.Equal(id, (await FindAsync(later, id)).Id);
        Assert.Equal(id, (await FindAsync(later with { HasLostKeys = true })).Id);
        Assert.Equal(id, (await FindAsync(earlier)).Id);
    }

    [Theory]
    [InlineData("billing we twin we we", "0 2 4", false)]
    [InlineData("lost ? we we", "0 1 3", true)]
    [InlineData("old old we", "2", false)]
    public async Task Retention_deletes_only_the_deployments_own_backups(string history, string days, bool warns)
    {
        var stored = await StoreAsync(history);

        await CatalogOf(created: 1).PruneAsync(stored[^1], keep: 1, CancellationToken.None);

        var left = await new BackupCatalog(_folder.Store).ListAsync("test/", CancellationToken.None);
        Assert.Equal(days, string.Join(' ', left.Select(backup => (backup.At - Day(0)).Days).Order()));
        Assert.Equal(warns, _warnings.Exists(warning => warning.EndsWith("[backup-not-pruned]", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("we", 0, true)]
    [InlineData("billing", 0, false)]
    [InlineData("billing", 9, false)]
    [InlineData("?", 0, false)]
    [InlineData("?", 9, true)]
    public async Task An_unfinished_backup_is_deleted_only_if_it_is_not_anothers(string owner, int age, bool isDeleted)
    {
        var begun = TestBackups.Of(Day(0), keys: 1);
        await new BackupCatalog(_folder.Store) { Owner = OwnerOf(owner) }.ClaimAsync(begun, CancellationToken.None);
        await _folder.Store.WriteAsync($"{begun.Path}/shard-0.rdb", Stream.Null, CancellationToken.None);

        await CatalogOf(created: 0).DeleteInterruptedAsync("test", "cache", Day(age), isAlone: true, CancellationToken.None);

        Assert.Equal(isDeleted, !_folder.Files.Any());
    }

    [Theory]
    [InlineData(400, 1)]
    [InlineData(1, -400)]
    public async Task The_backup_that_was_taken_last_is_the_newest_whatever_the_clocks_said(int first, int second)
    {
        var earlier = await _folder.StoreAsync(TestBackups.Of(Day(first), keys: 10));
        var later = await _folder.StoreAsync(TestBackups.Of(Day(second), keys: 11) with { SortsAt = BackupClock.After([earlier], Day(second)) });
        var catalog = new BackupCatalog(_folder.Store);

        Assert.Equal(later.Id, (await catalog.FindAsync("test", "cache", name: null, CancellationToken.None)).Id);
        Assert.Equal(later.Id, (await catalog.ReadNewestAsync("test/cache/", CancellationToken.None)).Id);
        await catalog.PruneAsync(later, keep: 1, CancellationToken.None);
        Assert.Equal(later.Id, Assert.Single(await catalog.ListAsync("test/", CancellationToken.None)).Id);
    }

    [Fact]
    public void A_backup_from_the_future_is_not_taken_for_a_recent_one()
    {
        var verdict = BackupVerdict.Of([TestBackups.Of(Day(400), keys: 1)], schedule: null, Day(0));
        MessageAssert.Contains("[backup-clock]", Assert.Single(verdict.Problems));
    }

    [Fact]
    public async Task An_archive_in_a_shared_folder_is_chosen_by_its_owner()
    {
        var stored = (await StoreAsync("we billing")).AsEnumerable().Reverse().ToList();

        var refusal = Assert.Throws<BackupException>(() => ArchiveOwner.Choose(stored, id: null));

        MessageAssert.Contains($"--archive test/cache/billing ... --archive test/cache/we ... {Foreign}", refusal.Message);
        Assert.Equal("we", ArchiveOwner.Choose(stored, "we")!.Id);
        Assert.Equal("billing", ArchiveOwner.Choose(stored[..1], id: null)!.Id);
        Assert.Throws<BackupException>(() => ArchiveOwner.Choose(stored, "other"));
    }

    public void Dispose() => _folder.Dispose();

    private static DateTimeOffset Day(int day) => new DateTimeOffset(2027, 1, 1, 0, 0, 0, TimeSpan.Zero).AddDays(day);

    private static BackupOwner? OwnerOf(string name) => name switch
    {
        "?" or "old" => null,
        "empty" => OwnerOf("we"),
        _ => new(name, name == "billing" ? name : "shop", name == "name" ? "port 7000" : "port 6379"),
    };

    private BackupCatalog CatalogOf(int created) => new(_folder.Store, _warnings.Add) { Owner = OwnerOf("we")! with { Since = Day(created) } };

    private async Task<List<BackupManifest>> StoreAsync(string history)
    {
        var stored = new List<BackupManifest>();
        foreach (var (day, name) in history.Split(' ').Index().Where(each => each.Item != "-"))
        {
            var position = new SnapshotPosition(name == "old" ? "we" : name, Offset: 0, Database: 0, Day(day));
            stored.Add(await _folder.StoreAsync(TestBackups.Of(Day(day), name == "empty" ? 0 : 100, position) with { Owner = OwnerOf(name) }));
        }

        return stored;
    }
}
