using System.IO.Compression;
using System.Text;
using K4os.Compression.LZ4.Streams;
using RedisInfra.Verification;

namespace RedisInfra.Backups.Tests;

/// <summary>The files of several shards are read as one source.</summary>
public sealed class ShardFileTests : IDisposable
{
    private readonly TemporaryBackupFolder _folder = new();

    [Theory]
    [InlineData("plain")]
    [InlineData("padded")]
    [InlineData("gzip")]
    [InlineData("lz4")]
    [InlineData("zstd")]
    public async Task All_keys_of_all_files_are_read(string form)
    {
        var second = new MemoryStream();
        second.Write(form switch { "lz4" => "VCS\u0001\u0001\0\u0001"u8, "zstd" => "VCS\u0001\u0002\0\u0001"u8, _ => [] });
        await using (Stream writing = form switch
        {
            "gzip" => new GZipStream(second, CompressionMode.Compress),
            "lz4" => LZ4Stream.Encode(second),
            "zstd" => new ZstandardStream(second, CompressionMode.Compress),
            _ => second,
        })
        {
            writing.Write([.. new RdbFile().Text("b").Database(1).Text("a").ToBytes(), .. new byte[form == "padded" ? 512 : 0]]);
        }

        using var source = Verify(new RdbFile().Text("a").ToBytes(), second.ToArray());

        var keys = await source.ReadAsync(TimeProvider.System.GetUtcNow, CancellationToken.None).ToListAsync(TestContext.Current.CancellationToken);
        Assert.Equal(["\"a\"", "\"b\"", "\"a\" in database 1"], keys.Select(key => DatabaseKey.Of(key).ToString()));
    }

    [Fact]
    public void A_key_in_two_files_is_refused() => MessageAssert.Contains(
        "\"b\" ... 0.rdb ... 1.rdb ... [key-in-two-files]",
        Assert.Throws<BackupException>(() => Verify(new RdbFile().Text("a").Text("b").ToBytes(), new RdbFile().Text("b").ToBytes())).Message);

    [Fact]
    public void A_repeated_key_is_found_if_the_hashes_do_not_fit_into_memory()
    {
        var keys = Enumerable.Range(0, 100).Append(42).Select((key, index) => (new RdbEntry(Database: 0, Digits.Of(key), ExpiresAt: null, []), $"{index}"));

        Assert.Equal((new DatabaseKey(0, "42"), "42", "100"), RepeatedKeys.Find(() => keys, keys: 101, mostHashes: 10));
    }

    [Fact]
    public void Joined_files_are_refused() => MessageAssert.Contains(
        "[rdb-trailing-data]",
        Assert.Throws<BackupException>(() => Verify([[.. new RdbFile().Text("a").ToBytes(), .. new RdbFile().Text("b").ToBytes()]])).Message);

    [Theory]
    [InlineData(3000, "0 1 2", false)]
    [InlineData(3000, "0 2", true)]
    [InlineData(9000, "1", true)]
    [InlineData(200, "0 1 2", false)]
    [InlineData(20, "0 1", true)] // as with few hash tags
    [InlineData(4, "0 1 2", false)]
    [InlineData(20, "1", false)] // the file does not say that it is a shard's
    public void A_missing_shard_is_noticed(int keys, string shards, bool isMissing)
    {
        var names = Enumerable.Range(0, keys).Select(key => $"user:{key}").ToLookup(key => $"{HashSlot.Of(Encoding.ASCII.GetBytes(key)) / 5462}", StringComparer.Ordinal);

        using var source = Verify([.. shards.Split(' ').Select(shard => names[shard].Aggregate(new RdbFile(), (file, key) => file.Text(key)).ToBytes())]);

        Assert.Equal(isMissing, source.MissingShard is not null);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(100, false)]
    public void One_file_of_a_cluster_counts_as_complete_only_if_its_keys_cover_the_slots(int tags, bool isMissing)
    {
        var slots = new SlotCoverage();
        for (var tag = 0; tag < tags; tag++)
            slots.Add(Encoding.ASCII.GetBytes($"{{tenant{tag}}}:key"));

        Assert.Equal(isMissing, slots.DescribeGap(files: 1, isFromCluster: true) is not null);
    }

    public void Dispose() => _folder.Dispose();

    private RdbFileSource Verify(params byte[][] files)
    {
        var paths = files.Select((_, index) => Path.Combine(_folder.Root, $"{index}.rdb")).ToList();
        foreach (var (path, content) in paths.Zip(files))
            File.WriteAllBytes(path, content);
        var source = new RdbFileSource(paths);
        source.Verify(CancellationToken.None);
        return source;
    }
}
