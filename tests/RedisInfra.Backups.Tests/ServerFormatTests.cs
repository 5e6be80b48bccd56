using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>Data moves between RDB versions. CI runs these tests on Redis 7.0, Redis 8.8 and Valkey 9.1.</summary>
[Collection("deployments")]
public sealed class ServerFormatTests(TestDeployments deployments) : IDisposable
{
    private const long Early = 4102444800000, Late = Early + 500;

    private readonly TemporaryBackupFolder _folder = new();

    [Theory, Runs(Needs.Redis)]
    [InlineData(14)]
    [InlineData(80)]
    public async Task Data_in_another_RDB_format_loads_directly_or_after_the_advised_conversion(int format)
    {
        var target = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(target);

        // Format 80 is Valkey 9. Its sample has only data types that Redis 7.2 (format 11) and later load without conversion.
        var needsConversion = format == 80 ? await FormatOfAsync(data) < 11 : await FormatOfAsync(data) is < 14 or >= 80;
        await ImportAsync(target, data, format, format == 80 ? RdbSamples.Valkey9 : RdbSamples.Redis8, needsConversion);

        Assert.Equal("value", await data.Database.StringGetAsync("text"));
        Assert.Equal(
            ["-300", "-8000000", "2000000000", "30000", "4000", "7", "9000000000", "a"],
            (await data.Database.SetMembersAsync("set")).Select(m => m.ToString()).Order(StringComparer.Ordinal));
        Assert.Equal("consumer", Assert.Single((await data.Database.StreamPendingAsync("stream", "group")).Consumers).Name);
        Assert.Equal(1, (int)await data.Database.ExecuteAsync("FCALL", "one", 0));
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData(14)]
    [InlineData(80)]
    public async Task Field_TTLs_survive_an_import_a_backup_and_a_restore_on_servers_that_have_them(int format)
    {
        var target = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(target);
        var (own, sample) = (await FormatOfAsync(data), format == 80 ? RdbSamples.Valkey9FieldTtls : RdbSamples.Redis8FieldTtls);
        if (own <= 11)
        {
            var refused = await Assert.ThrowsAsync<BackupException>(() => ImportAsync(target, sample, converts: false));
            MessageAssert.Contains($"field TTLs ... {CodeFor(format, data)}", refused.Message);
            Assert.DoesNotContain("--convert", refused.Message, StringComparison.Ordinal);
            return;
        }

        await ImportAsync(target, data, format, sample, needsConversion: !RdbFormat.CanRead(own, format));
        await AssertFieldTtlsAsync(data);

        var backup = await new BackupRun("test", _folder.Store, TimeProvider.System).TakeAsync(target, keep: 1, CancellationToken.None);
        await new RestoreRun(_folder.Store, TimeProvider.System).RestoreAsync(backup, target, empties: true, _ => { }, CancellationToken.None);
        await AssertFieldTtlsAsync(data);

        await data.AllowAsync("visitor", "~* +@all -sync -psync");
        var second = await deployments.SentinelAsync();
        await using var copy = await Data.OfAsync(second);
        foreach (var user in new[] { AclUsers.Operator, "visitor" })
        {
            await new ImportRun(second, TimeProvider.System).FromServerAsync(
                TestDeployments.AsSource(target, user), empties: true, _ => { }, CancellationToken.None);
            await AssertFieldTtlsAsync(copy);
        }
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_element_of_16378_bytes_is_readable_whichever_form_its_length_has(bool isWide)
    {
        var target = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(target);
        var text = new string('v', 16_378);
        var file = new RdbFile()
            .Key("list", RdbType.ListOfListpacks, list => list.Length(1).Length(2).Text(Packed.Listpack(isWide, [text, "last"])))
            .Key("hash", RdbType.HashListpack, hash => hash.Text(Packed.Listpack(isWide, ["long", text, "short", 1])))
            .Key("sorted", RdbType.SortedSetListpack, set => set.Text(Packed.Listpack(isWide, [text, 1, "last", 2])))
            .Key("stream", RdbType.Stream1, stream => Packed.Stream(stream, Packed.Listpack(isWide, Packed.StreamNode(text, "last"))));

        await ImportAsync(target, Convert.ToBase64String(file.ToBytes()), converts: false);

        Assert.Equal([text, "last"], (await data.Database.ListRangeAsync("list")).Select(value => value.ToString()));
        Assert.Equal([text, "1"], (await data.Database.HashGetAsync("hash", ["long", "short"])).Select(value => value.ToString()));
        Assert.Equal([text, "last"], (await data.Database.SortedSetRangeByRankAsync("sorted")).Select(value => value.ToString()));
        Assert.Equal([text, "last"], (await data.Database.StreamRangeAsync("stream")).Select(entry => entry["field"].ToString()));
        Assert.Equal("consumer", Assert.Single((await data.Database.StreamPendingAsync("stream", "group")).Consumers).Name);
    }

    public void Dispose() => _folder.Dispose();

    private static async Task<int> FormatOfAsync(Data data) => DumpPayload.VersionOf((byte[])(await data.Database.ExecuteAsync("FUNCTION", "DUMP"))!);

    private static string CodeFor(int format, Data data)
    {
        var runsValkey = data.Database.Multiplexer.GetServers()[0].InfoRaw("server")!.Contains("valkey_version", StringComparison.Ordinal);
        var isFromValkey = format == 80;
        return runsValkey == isFromValkey ? "[rdb-too-new]" : "[rdb-incompatible]";
    }

    private static async Task AssertFieldTtlsAsync(Data data)
    {
        foreach (var (key, length) in new[] { ("small", 1), ("large", 70) })
        {
            var values = await data.Database.HashGetAsync(key, ["kept", "early", "late"]);
            var expiries = (long[])(await data.Database.ExecuteAsync("HPEXPIRETIME", key, "FIELDS", 3, "kept", "early", "late"))!;
            Assert.Equal([new string('x', length), "1", "2"], values.Select(v => v.ToString()));
            Assert.Equal([-1, Early, Late], expiries);
        }
    }

    private async Task ImportAsync(RunningDeployment target, Data data, int format, string sample, bool needsConversion)
    {
        await data.EmptyAsync();
        await data.WriteAsync(10);
        if (needsConversion)
        {
            var refused = await Assert.ThrowsAsync<BackupException>(() => ImportAsync(target, sample, converts: false));
            MessageAssert.Contains($"{(format == 80 ? "Valkey 9.1.0" : "Redis 8.8.0")} ... --convert ... {CodeFor(format, data)}", refused.Message);
            Assert.Equal(10, await data.CountAsync());
        }

        await ImportAsync(target, sample, converts: needsConversion);
    }

    private Task<KeyTally> ImportAsync(RunningDeployment target, string sample, bool converts) => new ImportRun(target, TimeProvider.System) { Converts = converts }
        .FromFileAsync(_folder.Write(Convert.FromBase64String(sample)), empties: true, _ => { }, CancellationToken.None);
}
