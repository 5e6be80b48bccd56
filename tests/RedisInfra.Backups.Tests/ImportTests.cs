using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>Importing from another Redis: by snapshot, from an RDB file, or key by key if the source refuses to send a snapshot.</summary>
[Collection("deployments")]
[Runs(Needs.Linux)]
public sealed class ImportTests(TestDeployments deployments) : IDisposable
{
    private readonly TemporaryBackupFolder _folder = new();

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(AclUsers.Operator)]
    [InlineData("visitor")] // may not replicate, so keys are read one by one
    public async Task All_keys_and_libraries_of_a_source_cluster_are_imported(string user)
    {
        var source = await deployments.ClusterAsync();
        await using var before = await Data.OfAsync(source);
        await before.EmptyAsync();
        await before.WriteEveryKindAsync();
        await before.WriteAsync(3000);
        await before.LoadLibraryAsync("library");
        await before.AllowAsync("visitor", "~* +@all -sync -psync");
        var target = await deployments.StandaloneAsync();
        await using var after = await Data.OfAsync(target);
        await after.EmptyAsync();

        var tally = await new ImportRun(target, TimeProvider.System).FromServerAsync(
            TestDeployments.AsSource(source, user), empties: false, _ => { }, CancellationToken.None);

        var expected = await before.AllAsync();
        Assert.Equal(expected.Count, tally.Written);
        Assert.Equal(["library"], await after.LibrariesAsync());
        var actual = await after.AllAsync();
        Assert.Equal(expected.Select(e => (e.Key, e.Value.Value)), actual.Select(a => (a.Key, a.Value.Value)));
        // A key-by-key copy reads the remaining TTL, so the expiry time moves by the time in transit.
        Assert.All(expected, e =>
        {
            var shift = (actual[e.Key].Expiry ?? DateTime.MaxValue) - (e.Value.Expiry ?? DateTime.MaxValue);
            Assert.InRange(shift, TimeSpan.Zero, TimeSpan.FromSeconds(10));
        });
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_live_import_copies_the_pending_entries_of_consumer_groups()
    {
        var source = await deployments.StandaloneAsync();
        await FillAsync(source, 0);
        await using var before = await Data.OfAsync(source);
        await before.Database.StreamAddAsync("stream", "field", "value");
        await before.Database.StreamCreateConsumerGroupAsync("stream", "group", "0");
        var target = await deployments.SentinelAsync();
        await FillAsync(target, 0);

        await ImportAsync(source, target, follows: () => before.Database.StreamReadGroup("stream", "group", "consumer"));

        await using var after = await Data.OfAsync(target);
        Assert.Equal(1, (await after.Database.StreamPendingAsync("stream", "group")).PendingMessageCount);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(AclUsers.Operator)]
    [InlineData("visitor")]
    public async Task A_live_import_copies_writes_made_after_the_initial_copy(string user)
    {
        var source = await deployments.ClusterAsync();
        await using var before = await Data.OfAsync(source);
        await before.EmptyAsync();
        await before.WriteAsync(3000);
        await before.AllowAsync("visitor", "~* +@all -sync -psync");
        var target = await deployments.StandaloneAsync();
        await using var after = await Data.OfAsync(target);
        await after.EmptyAsync();

        var changing = Task.CompletedTask;
        var tally = await new ImportRun(target, TimeProvider.System) { LeavesOut = DataParts.LateWrites }.FromServerAsync(
            TestDeployments.AsSource(source, user), empties: false, _ => { }, CancellationToken.None,
            follows: () => changing = ChangeAsync(before));

        await changing;
        Assert.NotEqual(0, tally.Followed);
        before.IgnoresConsumerTimes = after.IgnoresConsumerTimes = true;
        var actual = await after.AllAsync();
        Assert.Equal((await before.AllAsync()).Select(e => (e.Key, e.Value.Value)), actual.Select(a => (a.Key, a.Value.Value)));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_hung_source_fails_a_live_import_instead_of_counting_as_idle(bool afterWrite)
    {
        var source = await deployments.StandaloneAsync();
        await FillAsync(source, 100);
        await using var before = await Data.OfAsync(source);
        var target = await deployments.SentinelAsync();
        await FillAsync(target, 0);
        try
        {
            var failed = await Assert.ThrowsAsync<BackupException>(() => ImportAsync(source, target, follows: () =>
            {
                if (afterWrite)
                    before.Database.StringSet("last", "value");
                RealDeployment.ShAsync(source.Nodes[0].Control!.Freeze!).Wait();
            }));
            MessageAssert.Contains("the source took after ... --overwrite ... [source-lost]", failed.Message);
        }
        finally
        {
            await RealDeployment.ShAsync(source.Nodes[0].Control!.Thaw!);
        }
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_live_import_works_from_an_empty_source_that_refuses_snapshots()
    {
        var source = await deployments.StandaloneAsync();
        await FillAsync(source, 0);
        await using var before = await Data.OfAsync(source);
        await before.AllowAsync("visitor", "~* +@all -sync -psync");
        var target = await deployments.SentinelAsync();
        await FillAsync(target, 0);

        await ImportAsync(source, target, follows: () => before.Database.StringSet("first", "value"), user: "visitor");

        await using var after = await Data.OfAsync(target);
        Assert.Equal("value", await after.Database.StringGetAsync("first"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Repeating_an_interrupted_import_requires_overwrite_and_replaces_its_keys()
    {
        var source = await deployments.StandaloneAsync();
        await FillAsync(source, 20_000);
        var target = await deployments.SentinelAsync();
        await FillAsync(target, 0);
        using var interruption = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<Exception>(() => ImportAsync(source, target, report: _ => interruption.Cancel(), stop: interruption.Token));

        await FillAsync(source, 10);
        await using var after = await Data.OfAsync(target);
        await after.Database.StringSetAsync("of a client here", "value");
        var refused = await Assert.ThrowsAsync<BackupException>(() => ImportAsync(source, target));
        MessageAssert.Contains("--overwrite ... [import-interrupted]", refused.Message);
        Assert.Equal("value", await after.Database.StringGetAsync("of a client here"));

        await ImportAsync(source, target, empties: true);
        Assert.Equal(10, await after.CountAsync());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Slots_that_move_at_the_source_fail_the_import()
    {
        var (source, target) = await SmallClusterAndEmptyTargetAsync();
        await using var before = await Data.OfAsync(source);
        try
        {
            var failed = await Assert.ThrowsAsync<BackupException>(() => ImportAsync(source, target, report: _ => before.MoveSlotAsync(0).Wait()));
            Assert.Contains("[slots-moved]", failed.Message, StringComparison.Ordinal);
            await using var after = await Data.OfAsync(target);
            Assert.True(await after.Database.KeyExistsAsync(RestoreMarker.Key));
        }
        finally
        {
            await before.MoveSlotAsync(0, back: true);
            await FillAsync(target, 0); // the marker would block other tests' backups
        }
    }

    // A new replica is such a node until the others have learned its role.
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_node_without_slots_may_join_the_source_during_an_import()
    {
        var (source, target) = await SmallClusterAndEmptyTargetAsync();
        await using var before = await Data.OfAsync(source);
        try
        {
            await ImportAsync(source, target, report: _ => before.MeetAbsentNodeAsync().Wait());
            await using var after = await Data.OfAsync(target);
            Assert.Equal(10, await after.CountAsync());
        }
        finally
        {
            await before.ForgetAbsentNodeAsync();
        }
    }

    private async Task<(RunningDeployment Source, RunningDeployment Target)> SmallClusterAndEmptyTargetAsync()
    {
        var source = await deployments.ClusterAsync();
        await FillAsync(source, 10);
        var target = await deployments.StandaloneAsync();
        await FillAsync(target, 0);
        return (source, target);
    }

    private static async Task FillAsync(RunningDeployment deployment, int count)
    {
        await using var data = await Data.OfAsync(deployment);
        await data.EmptyAsync();
        await data.WriteAsync(count);
    }

    private static Task<KeyTally> ImportAsync(
        RunningDeployment source,
        RunningDeployment target,
        Action? follows = null,
        string user = AclUsers.Operator,
        bool empties = false,
        Action<long>? report = null,
        CancellationToken stop = default) =>
        new ImportRun(target, TimeProvider.System) { LeavesOut = DataParts.LateWrites }.FromServerAsync(
            TestDeployments.AsSource(source, user), empties, report ?? (_ => { }), stop, follows);

    private static async Task ChangeAsync(Data data)
    {
        await data.Database.KeyDeleteAsync("key-1");
        await data.Database.StringSetAsync("key-2", "changed");
        await data.Database.KeyExpireAsync("key-3", TimeSpan.FromHours(1));
        await data.WriteEveryKindAsync();
    }

    [Fact, Runs(Needs.Redis)]
    public async Task An_RDB_file_is_imported_and_other_files_are_refused()
    {
        var source = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(source);
        await data.EmptyAsync();
        await data.WriteAsync(100);
        var backup = await new BackupRun("test", _folder.Store, TimeProvider.System).TakeAsync(source, keep: 1, CancellationToken.None);
        var import = new ImportRun(source, TimeProvider.System);

        await import.FromFileAsync(_folder.Files.Single(f => f.EndsWith(".rdb", StringComparison.Ordinal)), empties: true, _ => { }, CancellationToken.None);
        Assert.Equal(backup.Keys, await data.CountAsync());

        var refused = await Assert.ThrowsAsync<BackupException>(() => import.FromFileAsync(
            _folder.Files.Single(f => f.EndsWith(".json", StringComparison.Ordinal)), empties: true, _ => { }, CancellationToken.None));
        Assert.Contains("[not-an-rdb-file]", refused.Message, StringComparison.Ordinal);
        Assert.Equal(backup.Keys, await data.CountAsync());
    }

    public void Dispose() => _folder.Dispose();
}
