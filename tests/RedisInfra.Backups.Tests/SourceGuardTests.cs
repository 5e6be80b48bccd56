using System.Collections.Concurrent;
using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>Every way to import copies what the source's clients see, says what it left, or refuses the source.</summary>
[Collection("deployments")]
public sealed class SourceGuardTests(TestDeployments deployments)
{
    private const string NoReplication = "~* +@all -sync -psync";

    private readonly ConcurrentQueue<string> _warnings = [];

    public static TheoryData<string> Ways => ["copy", "follow", "cut-over", "compare"];

    [Theory, Runs(Needs.Redis)]
    [MemberData(nameof(Ways))]
    public async Task The_deployment_itself_is_refused(string way)
    {
        var deployment = await EmptyStandaloneAsync();
        await using var data = await Data.OfAsync(deployment);
        await data.WriteAsync(1);
        var source = TestDeployments.AsSource(deployment, AclUsers.Operator) with { Address = new("localhost", deployment.Nodes[0].Port) };

        var refused = await Assert.ThrowsAsync<BackupException>(() => RunAsync(way, source, deployment));

        MessageAssert.Contains("[import-from-itself]", refused.Message);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [MemberData(nameof(Ways))]
    public async Task A_cluster_that_is_migrating_a_slot_is_refused(string way)
    {
        var (cluster, target) = (await deployments.ClusterAsync(), await EmptyStandaloneAsync());
        await using var from = await Data.OfAsync(cluster);
        await from.MarkMigratingAsync("key", isMigrating: true);
        try
        {
            var source = TestDeployments.AsSource(cluster, AclUsers.Operator);
            var refused = await Assert.ThrowsAsync<BackupException>(() => RunAsync(way, source, target));
            MessageAssert.Contains("--cluster fix ... [slots-moved]", refused.Message);
        }
        finally
        {
            await from.MarkMigratingAsync("key", isMigrating: false);
        }
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("copy", AclUsers.Operator)]
    [InlineData("copy", "visitor")]
    [ThoroughData("follow", AclUsers.Operator)]
    [ThoroughData("follow", "visitor")]
    public async Task Keys_that_no_client_can_read_are_named_and_left_out_only_on_request(string way, string user)
    {
        var (cluster, target) = (await deployments.ClusterAsync(), await EmptyStandaloneAsync());
        await using var from = await Data.OfAsync(cluster);
        await from.EmptyAsync();
        await from.AllowAsync("visitor", NoReplication);
        await from.LeaveOrphanAsync("deleted");
        await from.LeaveOrphanAsync("replaced");
        await from.Database.StringSetAsync("replaced", "live");
        try
        {
            var source = TestDeployments.AsSource(cluster, user);
            var refused = await Assert.ThrowsAsync<BackupException>(() => RunAsync(way, source, target));
            MessageAssert.Contains("--leave-out orphan-keys [orphan-keys]", refused.Message);
            await RunAsync(way, source, target, DataParts.OrphanKeys);
        }
        finally
        {
            await from.EmptyAsync();
        }

        await using var data = await Data.OfAsync(target);
        Assert.Equal((1, "live"), (await data.CountAsync(), (string?)await data.Database.StringGetAsync("replaced")));
        var names = user is AclUsers.Operator ? "\"deleted\" ... " : ""; // SCAN may hide them
        Assert.Contains(_warnings, warning => MessageAssert.Has($"2 of its keys ... {names}[orphan-keys]", warning));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_eviction_of_an_orphan_key_does_not_delete_the_live_key_of_that_name()
    {
        var (cluster, target) = (await deployments.ClusterAsync(), await EmptyStandaloneAsync());
        await using var from = await Data.OfAsync(cluster);
        if (from.Database.Multiplexer.GetServers()[0].Version.Major >= 8)
            return; // this server never evicts or expires such a key
        await from.EmptyAsync();
        await from.LeaveOrphanAsync("replaced", milliseconds: 3_600_000);
        await from.Database.StringSetAsync("replaced", "live");
        await using var import = await LaggingImport.StartAsync(TestDeployments.AsSource(cluster, AclUsers.Operator), target);

        // Only the orphan has a TTL, so only it is evicted.
        await using (await from.ConfigureAsync(("maxmemory-policy", "volatile-random"), ("maxmemory", "1")))
            await Eventually.TrueAsync(async () => await from.CountAsync() == 1);
        import.Resume();

        // A round of the import reads every shard, so the second write arrives after the eviction.
        await using var data = await Data.OfAsync(target);
        foreach (var key in (string[])["first", "second"])
        {
            await from.Database.StringSetAsync(key, "value");
            await Eventually.TrueAsync(() => data.Database.KeyExistsAsync(key));
        }

        Assert.Equal("live", await data.Database.StringGetAsync("replaced"));
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData("copy", NoReplication)]
    [InlineData("compare", NoReplication)]
    [InlineData("follow", "~* +@all")] // the snapshot has the libraries, but not their later changes
    public async Task Libraries_that_may_not_be_read_are_refused_before_any_change(string way, string rules)
    {
        var (standalone, target) = (await EmptyStandaloneAsync(), await deployments.SentinelAsync());
        await using var from = await Data.OfAsync(standalone);
        await using var to = await Data.OfAsync(target);
        await Task.WhenAll(from.WriteAsync(1), from.LoadLibraryAsync("library"), from.AllowAsync("visitor", $"{rules} -function"), to.EmptyAsync());

        var refused = await Assert.ThrowsAsync<BackupException>(() => RunAsync(way, TestDeployments.AsSource(standalone, "visitor"), target));

        MessageAssert.Contains("--leave-out functions [functions-skipped]", refused.Message);
        Assert.Equal(0, await to.CountAsync());
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData(DataParts.Functions)]
    [InlineData(DataParts.None)]
    public async Task A_user_who_may_not_read_libraries_imports_if_they_are_left_out_or_absent(DataParts leavesOut)
    {
        var (standalone, target) = (await EmptyStandaloneAsync(), await deployments.SentinelAsync());
        await using var from = await Data.OfAsync(standalone);
        await from.WriteAsync(1);
        await from.AllowAsync("visitor", $"{NoReplication} -function");
        if (leavesOut == DataParts.Functions)
            await from.LoadLibraryAsync("library");

        await RunAsync("copy", TestDeployments.AsSource(standalone, "visitor"), target, leavesOut);

        await using var to = await Data.OfAsync(target);
        Assert.Equal(1, await to.CountAsync());
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Libraries_are_copied_and_compared_unless_they_are_left_out()
    {
        var (standalone, target) = (await EmptyStandaloneAsync(), await deployments.SentinelAsync());
        await using var from = await Data.OfAsync(standalone);
        await using var to = await Data.OfAsync(target);
        await to.EmptyAsync();
        await Task.WhenAll(from.LoadLibraryAsync("theirs"), to.LoadLibraryAsync("ours"));
        var source = TestDeployments.AsSource(standalone, AclUsers.Operator);

        await RunAsync("copy", source, target, DataParts.Functions);
        Assert.Equal(["ours"], await to.LibrariesAsync());
        await RunAsync("compare", source, target, DataParts.Functions);
        var refused = await Assert.ThrowsAsync<BackupException>(() => RunAsync("compare", source, target));
        MessageAssert.Contains("theirs ... --leave-out functions [data-differs]", refused.Message);

        await RunAsync("copy", source, target);
        await RunAsync("compare", source, target);
    }

    private async Task<RunningDeployment> EmptyStandaloneAsync()
    {
        var deployment = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(deployment);
        await data.EmptyAsync();
        return deployment;
    }

    private Task RunAsync(string way, ImportSource source, RunningDeployment target, DataParts leavesOut = DataParts.None)
    {
        var run = new ImportRun(target, TimeProvider.System)
        {
            Warn = _warnings.Enqueue,
            LeavesOut = leavesOut | DataParts.LateWrites,
            Compares = way is "follow",
            CutsOverWhen = way is "cut-over" ? () => true : null,
        };
        return way is "compare"
            ? run.CompareAsync(source, CancellationToken.None)
            : run.FromServerAsync(source, empties: true, _ => { }, CancellationToken.None);
    }
}
