using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>An overwrite either replaces everything, or is refused before it changes anything.</summary>
[Collection("deployments")]
public sealed class OverwriteTests(TestDeployments deployments) : IDisposable
{
    private const int ExistingKeys = 100;
    private const int Mebibyte = 1024 * 1024;

    private readonly TemporaryBackupFolder _folder = new();

    [Fact, Runs(Needs.Redis)]
    public async Task A_database_that_the_deployment_lacks_is_refused()
    {
        var file = new RdbFile().Text("near").Database(20).Text("far");
        await AssertRefusedAsync(await deployments.StandaloneAsync(), file.ToBytes(), "16 ... 20 ... redis.databases ... 21 ... [database-missing]");
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_data_type_of_a_missing_module_is_refused()
    {
        const long Json = 0x45E25238DF912C03;
        var file = new RdbFile().Text("plain").Key("doc\n", RdbType.Module, value => value.Length(Json).Length(5).Text("{}"u8).Length(0));
        await AssertRefusedAsync(await deployments.StandaloneAsync(), file.ToBytes(), "\"doc\\x0a\" ... ReJSON-RL ... modules ... [module-missing]");
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_value_that_cannot_be_split_and_would_cause_a_failover_is_refused()
    {
        var file = new RdbFile().Key("doc", RdbType.Module, value => value.Length(1L << 60).Length(5).Text(new byte[21 * Mebibyte]).Length(0));
        var cluster = await deployments.ClusterAsync();
        var quickToFailOver = cluster with { Shape = cluster.Shape with { Detection = TimeSpan.FromSeconds(1) } };
        await AssertRefusedAsync(quickToFailOver, file.ToBytes(), "\"doc\" ... failover.nodeTimeout ... [value-too-large]");
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_library_that_does_not_compile_is_refused()
    {
        var file = new RdbFile().Library("good", Registers("good")).Library("bad", "not Lua").Text("key");
        await AssertRefusedAsync(await deployments.StandaloneAsync(), file.ToBytes(), "[functions-unloadable]");
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_truncated_file_is_refused() =>
        await AssertRefusedAsync(await deployments.StandaloneAsync(), new RdbFile().Text("first").Text("second", 100).ToBytes()[..^50], "[rdb-damaged]");

    [Fact, Runs(Needs.Redis)]
    public async Task A_damaged_value_in_a_file_without_a_checksum_is_refused()
    {
        var file = new RdbFile().Key("good", RdbType.Set, set => set.Length(1).Text("a"u8)).Key("bad", RdbType.Set, set => set.Length(2).Text("a"u8).Text("a"u8));
        await AssertRefusedAsync(await deployments.StandaloneAsync(), file.ToBytes(checksum: false), "\"bad\" ... [value-unreadable]");
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_damaged_listpack_is_refused_although_the_server_would_store_it()
    {
        var listpack = Packed.Listpack("name", "Alice");
        listpack[listpack.AsSpan().IndexOf("Alice"u8) - 1] += 32;
        var file = new RdbFile().Key("user", RdbType.HashListpack, hash => hash.Text(listpack));
        await AssertRefusedAsync(await deployments.StandaloneAsync(), file.ToBytes(), "\"user\" ... [value-unreadable]");
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("noeviction", "rejected")]
    [InlineData("allkeys-lru", "evicted")]
    public async Task Data_that_fits_a_cluster_but_not_one_of_its_shards_is_refused(string policy, string outcome)
    {
        var target = await deployments.ClusterAsync();
        await using var data = await Data.OfAsync(target);
        await using var limit = await data.ConfigureAsync(("maxmemory", $"{30 * Mebibyte}"), ("maxmemory-policy", policy));
        var file = Enumerable.Range(0, 400).Aggregate(new RdbFile(), (keys, i) => keys.Text($"{{one-shard}}{i}", 100_000));

        await AssertRefusedAsync(target, file.ToBytes(), $"30.0 MiB ... {outcome} ... memory.limit ... [data-too-large]");
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("for i = 1, 100000 do redis.call('SET', 'key:' .. i, 'value', 'EX', 3600) end")]
    [ThoroughData("for i = 1, 10000 do redis.call('SET', 'key:' .. i, string.rep('x', 1030)) end")]
    [ThoroughData("for i = 1, 200000 do redis.call('HSET', 'hash:' .. i % 50, 'field:' .. i, 'value') end")]
    [ThoroughData("for i = 1, 500000 do redis.call('HSET', 'hash:' .. i % 20000, 'field:' .. i, 'value') end")]
    [ThoroughData("for i = 1, 100000 do redis.call('ZADD', 'sorted', i, 'member:' .. i) end")]
    [ThoroughData("for i = 1, 200000 do redis.call('SADD', 'set:' .. i % 10, 'member:' .. i) end")]
    [ThoroughData("for i = 1, 100000 do redis.call('RPUSH', 'list:' .. i % 100, string.rep('x', 100)) end")]
    [ThoroughData("for i = 1, 100000 do redis.call('XADD', 'stream:' .. i % 100, '*', 'field', string.rep('x', 100)) end")]
    public async Task The_memory_estimate_is_close_to_what_the_server_needs(string fill)
    {
        // On the shared server, the result would depend on the memory that earlier tests have left in use.
        await using var own = await RealDeployment.StartAsync(new StandaloneTopology(), new RedisSettings(), 22450);
        var target = own.Running;
        await using var data = await Data.OfAsync(target);
        await data.EmptyAsync();
        await data.Database.ExecuteAsync("EVAL", fill, 0);
        var backup = await TakeAsync(target);
        await RestoreAsync(backup, target);
        var used = await data.InfoAsync("used_memory") - await data.InfoAsync("mem_not_counted_for_evict");

        await data.EmptyAsync();
        await using (await data.ConfigureAsync(("maxmemory", $"{used * 90 / 100}")))
            MessageAssert.Contains("[data-too-large]", (await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, target))).Message);
        await using (await data.ConfigureAsync(("maxmemory", $"{used * 130 / 100}")))
            Assert.Equal(backup.Keys, (await RestoreAsync(backup, target)).Written);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_deployment_that_is_full_can_be_overwritten()
    {
        var target = await deployments.StandaloneAsync();
        await using var data = await FillAsync(target);
        await data.Database.StringSetRangeAsync("large", 40 * Mebibyte, "x");
        await using var limit = await data.ConfigureAsync(("maxmemory", $"{20 * Mebibyte}"));

        await ImportAsync(target, new RdbFile().Library("new", Registers("new")).Text("key").ToBytes());

        Assert.Equal((1, 20 * Mebibyte), (await data.CountAsync(), await data.InfoAsync("maxmemory")));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)] // waits ten seconds for replicas
    public async Task A_deployment_that_rejects_writes_is_refused()
    {
        var target = await deployments.StandaloneAsync();
        await using var data = await FillAsync(target);
        await using (await data.ConfigureAsync(("min-replicas-to-write", "1")))
        {
            var refused = await Assert.ThrowsAsync<BackupException>(() => ImportAsync(target, new RdbFile().Text("key").ToBytes()));
            MessageAssert.Contains("NOREPLICAS ... [target-rejects-writes]", refused.Message);
        }

        await AssertUnchangedAsync(target, data);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(AclUsers.Operator)]
    [InlineData("visitor")] // may not replicate, so keys are read one by one
    public async Task An_import_from_a_server_is_refused_if_its_data_does_not_fit(string user)
    {
        var (source, target) = (await deployments.SentinelAsync(), await deployments.StandaloneAsync());
        await using var from = await FillAsync(source);
        await from.AllowAsync("visitor", "~* +@all -sync -psync");
        await from.Database.StringSetRangeAsync("large", 25 * Mebibyte, "x");
        await using var data = await FillAsync(target);
        await using var limit = await data.ConfigureAsync(("maxmemory", $"{20 * Mebibyte}"));

        var server = new ImportSource { Address = new("127.0.0.1", from.PrimaryPort), User = user, Password = source.OperatorPassword };
        var import = new ImportRun(target, TimeProvider.System);
        var refused = await Assert.ThrowsAsync<BackupException>(() => import.FromServerAsync(server, empties: true, _ => { }, CancellationToken.None));

        MessageAssert.Contains("[data-too-large]", refused.Message);
        await AssertUnchangedAsync(target, data);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Keys_in_all_databases_and_all_libraries_are_replaced()
    {
        var target = await deployments.StandaloneAsync();
        await using var data = await FillAsync(target);
        await data.Database.Multiplexer.GetDatabase(5).StringSetAsync("old", "value");

        // The new library takes over a function name of the old library.
        await ImportAsync(target, new RdbFile().Library("new", Registers("old")).Database(3).Text("key").ToBytes());

        Assert.Equal(["new"], await data.LibrariesAsync());
        Assert.Equal(1, (int)await data.Database.ExecuteAsync("FCALL", "old", 0));
        var hasOldKey = await data.Database.Multiplexer.GetDatabase(5).KeyExistsAsync("old");
        var hasNewKey = await data.Database.Multiplexer.GetDatabase(3).KeyExistsAsync("key");
        Assert.Equal((0, false, true), (await data.CountAsync(), hasOldKey, hasNewKey));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_client_that_keeps_writing_does_not_stop_an_overwrite()
    {
        var target = await deployments.StandaloneAsync();
        await using var data = await FillAsync(target);
        var import = ImportAsync(target, new RdbFile().Text("key").ToBytes());
        while (!import.IsCompleted)
            await data.Database.StringIncrementAsync("counter");

        Assert.Equal(1, (await import).Written);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_restore_that_fails_before_its_first_key_does_not_block_backups()
    {
        var target = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(target);
        await data.EmptyAsync();
        var backup = await TakeAsync(target);

        await Assert.ThrowsAsync<InvalidOperationException>(() => new RestoreRun(_folder.Store, TimeProvider.System)
            .RestoreAsync(backup, target, empties: false, _ => throw new InvalidOperationException(), CancellationToken.None));

        Assert.Equal(0, (await TakeAsync(target)).Keys);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_failure_right_after_the_flush_blocks_backups()
    {
        var target = await deployments.StandaloneAsync();
        await using var data = await FillAsync(target);
        var source = new FailingSource(failsNow: () => (long)data.Database.Execute("DBSIZE") < ExistingKeys);

        var loader = new KeyLoader(target, source, overwrites: true, converts: false, TimeProvider.System);
        await Assert.ThrowsAsync<InvalidOperationException>(() => loader.RunAsync(_ => { }, CancellationToken.None));

        Assert.Equal(source.Name, await data.Database.StringGetAsync(RestoreMarker.Key));
        await Assert.ThrowsAsync<BackupException>(() => TakeAsync(target));
        await data.EmptyAsync();
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Module_data_outside_keys_is_refused_unless_it_is_left_out_or_empty()
    {
        var target = await deployments.StandaloneAsync();
        var file = new RdbFile().ModuleData().Text("key").ToBytes();
        await AssertRefusedAsync(target, file, "--leave-out module-data [module-data-skipped]");
        var warnings = new List<string>();
        var import = new ImportRun(target, TimeProvider.System) { LeavesOut = DataParts.ModuleData, Warn = warnings.Add };

        await import.FromFileAsync(_folder.Write(file), empties: true, _ => { }, CancellationToken.None);

        MessageAssert.Contains("[module-data-skipped]", Assert.Single(warnings));
        Assert.Equal(1, (await ImportAsync(target, new RdbFile().EmptyModuleData().Text("key").ToBytes())).Written);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_file_whose_keys_have_all_expired_deletes_nothing()
    {
        var target = await deployments.StandaloneAsync();
        var file = new RdbFile().ExpiresAt(1000).Text("session");
        await AssertRefusedAsync(target, file.ToBytes(), "100 ... expired ... [source-empty]");

        Assert.Equal(new KeyTally(Written: 1, Expired: 1), await ImportAsync(target, file.Text("lasting").ToBytes()));
    }

    public void Dispose() => _folder.Dispose();

    private static string Registers(string function) => $"redis.register_function('{function}', function() return 1 end)";

    private static async Task<Data> FillAsync(RunningDeployment deployment)
    {
        var data = await Data.OfAsync(deployment);
        await data.EmptyAsync();
        await data.WriteAsync(ExistingKeys);
        await data.LoadLibraryAsync("old");
        return data;
    }

    private async Task AssertRefusedAsync(RunningDeployment target, byte[] file, string facts)
    {
        await using var data = await FillAsync(target);
        MessageAssert.Contains(facts, (await Assert.ThrowsAsync<BackupException>(() => ImportAsync(target, file))).Message);
        await AssertUnchangedAsync(target, data);
    }

    private async Task AssertUnchangedAsync(RunningDeployment target, Data data)
    {
        Assert.Equal(["old"], await data.LibrariesAsync());
        Assert.Equal(ExistingKeys, (await TakeAsync(target)).Keys);
    }

    private Task<BackupManifest> TakeAsync(RunningDeployment deployment) =>
        new BackupRun("test", _folder.Store, TimeProvider.System).TakeAsync(deployment, keep: null, CancellationToken.None);

    private Task<KeyTally> RestoreAsync(BackupManifest backup, RunningDeployment target) =>
        new RestoreRun(_folder.Store, TimeProvider.System).RestoreAsync(backup, target, empties: true, _ => { }, CancellationToken.None);

    private Task<KeyTally> ImportAsync(RunningDeployment target, byte[] file) =>
        new ImportRun(target, TimeProvider.System).FromFileAsync(_folder.Write(file), empties: true, _ => { }, CancellationToken.None);

    /// <summary>A source with one key. The loader asks for its facts again between the flush and the first key.</summary>
    private sealed class FailingSource(Func<bool> failsNow) : IKeySource
    {
        public string Name => "failing";

        public bool IsLive => false;

        public SourceFacts Facts => failsNow() ? throw new InvalidOperationException() : new();

        public IAsyncEnumerable<RdbEntry> ReadAsync(Func<DateTimeOffset> now, CancellationToken stop) =>
            new RdbReader(new MemoryStream(new RdbFile().Text("key").ToBytes())).Read(values: true).ToAsyncEnumerable();
    }
}
