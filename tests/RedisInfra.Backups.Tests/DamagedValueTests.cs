namespace RedisInfra.Backups.Tests;

/// <summary>Damage that a server would store unread, and lengths that would exhaust the memory, are refused while the data is read.</summary>
public sealed class DamagedValueTests
{
    private const string Ziplist = "1D000000170000000500" + "00F3" + "02026162" + "04FEF9" + "03C02C01" + "04F0701101" + "FF";

    private static readonly Dictionary<string, (byte Type, Action<RdbOutput> Write)> s_damaged = new(StringComparer.Ordinal)
    {
        ["wrong total length"] = (RdbType.SetListpack, value => value.Text(With(Packed.Listpack("a"), 0, 99))),
        ["wrong count"] = (RdbType.SetListpack, value => value.Text(With(Packed.Listpack("a"), 4, 2))),
        ["element beyond the end"] = (RdbType.SetListpack, value => value.Text(With(Packed.Listpack("a"), 6, 0xA1))),
        ["wrong trailer"] = (RdbType.SetListpack, value => value.Text(With(Packed.Listpack("a"), 8, 3))),
        ["member twice"] = (RdbType.SetListpack, value => value.Text(Packed.Listpack("7", 7))),
        ["field without a value"] = (RdbType.HashListpack, value => value.Text(Packed.Listpack("a", 1, "b"))),
        ["field twice"] = (RdbType.Hash, value => value.Length(2).Text("a"u8).Text("1"u8).Text("a"u8).Text("2"u8)),
        ["member in two pieces"] = (RdbType.Set, value => Enumerable.Range(0, 40_001).Aggregate(value.Length(40_001), (set, i) => set.Text(Digits.Of(i % 40_000)))),
        ["score is no number"] = (RdbType.SortedSetListpack, value => value.Text(Packed.Listpack("a", "nan"))),
        ["scores out of order"] = (RdbType.SortedSetListpack, value => value.Text(Packed.Listpack("a", "2.5", "b", 1))),
        ["TTL is no number"] = (RdbType.RedisHashListpackWithTtls, value => value.Int64(1).Text(Packed.Listpack("a", "b", "c"))),
        ["list node"] = (RdbType.ListOfListpacks, value => value.Length(1).Length(2).Text(With(Packed.Listpack("a"), 6, 0xF7))),
        ["intset too short"] = (RdbType.SetOfIntegers, value => value.Text([2, 0, 0, 0, 2, 0, 0, 0, 1, 0])),
        ["intset out of order"] = (RdbType.SetOfIntegers, value => value.Text([2, 0, 0, 0, 2, 0, 0, 0, 2, 0, 1, 0])),
        ["ziplist's previous length"] = (RdbType.ListOfZiplists, value => value.Length(1).Text(With(Convert.FromHexString(Ziplist), 12, 3))),
        ["ziplist's tail"] = (RdbType.ListOfZiplists, value => value.Length(1).Text(With(Convert.FromHexString(Ziplist), 4, 10))),
        ["stream's node count"] = (RdbType.Stream1, value => Packed.Stream(value, Node(0, 3))),
        ["stream's field count"] = (RdbType.Stream1, value => Packed.Stream(value, Node(2, 9))),
        ["stream's entry length"] = (RdbType.Stream1, value => Packed.Stream(value, Node(9, 5))),
        ["stream's order"] = (RdbType.Stream1, value => Packed.Stream(value, Node(12, 1))),
        ["stream's length"] = (RdbType.Stream1, value => Packed.Stream(value, Node(0, 2), entries: 3)),
        ["stream's last ID"] = (RdbType.Stream1, value => Packed.Stream(value, Node(0, 2), lastId: 1)),
        ["pending entry without an owner"] = (RdbType.Stream1, value => Packed.Stream(value, Node(0, 2), ownedId: 2)),
        ["unknown template"] = (RdbType.RedisTemplateListpackReference, value => value.Text(Packed.Listpack(1, "a"))),
    };

    public static TheoryData<string> Damage => [.. s_damaged.Keys];

    [Theory, MemberData(nameof(Damage))]
    public void A_damaged_value_is_refused_with_its_key(string damage)
    {
        var file = new RdbFile("REDIS0017").Key("bad", s_damaged[damage].Type, s_damaged[damage].Write).ToBytes();

        Action[] passes = [() => _ = Open(file).Read(values: true).Count(), () => _ = Open(file).Check(ValueCheck.ForLoad()).Count()];
        Assert.All(passes, pass => MessageAssert.Contains("\"bad\" ... [value-unreadable]", Assert.Throws<InvalidDataException>(pass).Message));
    }

    [Fact]
    public void A_damaged_value_does_not_stop_the_restore_of_other_keys()
    {
        var (type, write) = s_damaged["wrong trailer"];
        var file = new RdbFile().Key("bad", type, write).Text("good").ToBytes();
        var reader = new RdbReader(new MemoryStream(file)) { Selects = key => key[0] == 'g' };

        Assert.Equal([true, false], reader.Read(values: true).Select(entry => entry.IsSkipped));
    }

    [Theory]
    [InlineData(RdbSamples.Redis8)]
    [InlineData(RdbSamples.Redis8FieldTtls)]
    [InlineData(RdbSamples.Valkey9FieldTtls)]
    public void Any_changed_byte_is_refused_or_leaves_values_that_can_be_decoded(string sample)
    {
        byte[] intact = [.. Convert.FromBase64String(sample)[..^8], .. new byte[8]];
        var changes = from index in Enumerable.Range(0, intact.Length) from bit in Enumerable.Range(0, 8) select (index, (byte)(intact[index] ^ (1 << bit)));
        foreach (var (index, value) in changes)
        {
            List<RdbEntry> entries = [];
            var failure = Record.Exception(() => entries = [.. Open(With(intact, index, value)).Read(values: true)]);
            Assert.True(failure is null or InvalidDataException or NotSupportedException, $"byte {index}: {failure}");
            foreach (var entry in entries.Where(entry => entry is { Key: not null, Kind: ValueKind.Set or ValueKind.Stream }))
                Assert.Null(Record.Exception(() => ValueDigest.ItemsOf(entry, now: 0).Count()));
        }
    }

    [Theory]
    [InlineData("00" + "8077359400", "[rdb-length-limit]")] // a key of 2 GB
    [InlineData("00" + "C3" + "8002000000" + "8077359400", "[rdb-length-limit]")] // the same, compressed
    [InlineData("F5" + "8077359400", "[rdb-length-limit]")] // a function library
    [InlineData("000161" + "C3" + "05" + "8077359400", "[rdb-damaged]")] // five bytes cannot expand that far
    [InlineData("000161" + "81FFFFFFFFFFFFFFF0", "[rdb-damaged]")]
    [InlineData("FA" + "8077359400", "[rdb-damaged]")] // an auxiliary field, which is skipped until the data ends
    public void A_huge_length_is_refused_without_an_allocation(string content, string code)
    {
        // Like a connection, a decompressed stream does not tell its length.
        var compressed = new MemoryStream();
        using (var writing = new System.IO.Compression.GZipStream(compressed, System.IO.Compression.CompressionMode.Compress, leaveOpen: true))
            writing.Write([.. "REDIS0010"u8, .. Convert.FromHexString(content)]);
        using var stream = SnapshotFile.Decompress(compressed)!;
        var before = GC.GetAllocatedBytesForCurrentThread();

        var refused = Assert.Throws<InvalidDataException>(() => new RdbReader(stream).Read(values: true).Count());

        MessageAssert.Contains(code, refused.Message);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 10_000_000);
    }

    [Theory]
    [InlineData(99, "[rdb-unsupported]")]
    [InlineData(RdbType.HashListpack, "[value-unreadable]")]
    public async Task A_snapshot_that_could_not_be_restored_is_no_backup(byte type, string code)
    {
        using var folder = new TemporaryBackupFolder();
        var snapshot = new MemoryStream(new RdbFile().Key("key", type, value => value.Text("junk"u8)).ToBytes());
        var copied = ShardCopy.CreateCounter(progress: null, TimeProvider.System);

        var refused = await Assert.ThrowsAsync<BackupException>(
            () => ShardCopy.StoreAsync(snapshot, folder.Store, "backup", "shard-0.rdb", "node", copied, CancellationToken.None));

        MessageAssert.Contains($"{code} ... [backup-unrestorable]", refused.Message);
    }

    private static RdbReader Open(byte[] file) => new(new MemoryStream(file));

    private static byte[] With(byte[] bytes, int index, byte value) => [.. bytes[..index], value, .. bytes[(index + 1)..]];

    private static byte[] Node(int index, int value)
    {
        var elements = Packed.StreamNode("a", "b");
        elements[index] = value;
        return Packed.Listpack(elements);
    }
}
