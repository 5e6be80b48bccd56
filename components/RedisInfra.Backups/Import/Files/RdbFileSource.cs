using System.Security.Cryptography;

namespace RedisInfra.Backups;

/// <summary>
/// Reads the keys in an RDB file, or in one file for each shard. The files stay open, so a server that saves a new snapshot under the
/// same name does not change them. A file's failure is thrown as a <see cref="BackupException"/> that names it.
/// </summary>
internal sealed class RdbFileSource(IReadOnlyList<string> paths) : IKeySource, IDisposable
{
    private readonly List<(string Path, FileStream Content)> _files = [];
    private readonly SlotCoverage _slots = new();
    private bool _isFromCluster;

    /// <summary>Known after <see cref="Verify"/>.</summary>
    public string Name { get; private set; } = "";

    /// <summary>Names the files in a message.</summary>
    public string Label => paths.Count == 1 ? paths[0] : $"{paths.Min(StringComparer.Ordinal)} and {paths.Count - 1} more";

    public bool IsLive => false;

    public SourceFacts Facts { get; private set; } = new();

    /// <summary>Says why a shard's file seems to be missing; null if none does. Known after <see cref="Verify"/>.</summary>
    public string? MissingShard => _slots.DescribeGap(paths.Count, _isFromCluster) is { } gap
        ? $"{gap}, so a shard's file is missing, unless the keys have only a few hash tags"
        : null;

    public IAsyncEnumerable<RdbEntry> ReadAsync(Func<DateTimeOffset> now, CancellationToken stop) =>
        _files.SelectMany(file => Read(file, reader => reader.Read(values: true), stop)).ToAsyncEnumerable();

    /// <summary>Opens the files, and verifies their structure, values and checksums.</summary>
    public void Verify(CancellationToken stop)
    {
        foreach (var path in paths.Order(StringComparer.Ordinal))
            _files.Add((path, InFile(path, () => File.OpenRead(path))));
        var keys = 0L;
        foreach (var entry in _files.SelectMany(file => Read(file, Check, stop)).Where(entry => entry.Key is not null))
        {
            _slots.Add(entry.Key);
            keys++;
        }

        if (paths.Count > 1 || !Facts.IsVerified)
            RequireDistinctKeys(keys, stop);

        // This comes last, so that a large file of another kind is refused without being read.
        _files.ForEach(file => file.Content.Position = 0);
        var checksums = _files.ConvertAll(file => InFile(file.Path, () => SHA256.HashData(file.Content)));
        var checksum = checksums is [var only] ? only : SHA256.HashData([.. checksums.SelectMany(bytes => bytes)]);
        Name = $"{Label} ({Convert.ToHexStringLower(checksum)})";
    }

    public void Dispose() => _files.ForEach(file => file.Content.Dispose());

    private static T InFile<T>(string path, Func<T> access)
    {
        try
        {
            return access();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException or NotSupportedException)
        {
            throw new BackupException($"{path}: {e.Message}", e);
        }
    }

    private static IEnumerable<RdbEntry> Read((string Path, FileStream Content) file, Func<RdbReader, IEnumerable<RdbEntry>> pass, CancellationToken stop)
    {
        using var decompressed = InFile(file.Path, () => SnapshotFile.Decompress(file.Content));
        using var entries = pass(new(decompressed ?? file.Content) { IsChecked = true }).GetEnumerator();
        Func<bool> moveNext = entries.MoveNext;
        while (InFile(file.Path, moveNext))
        {
            stop.ThrowIfCancellationRequested();
            yield return entries.Current;
        }
    }

    private IEnumerable<RdbEntry> Check(RdbReader reader)
    {
        foreach (var entry in reader.Check(ValueCheck.ForLoad()))
            yield return entry;
        reader.RequireEnd();
        _isFromCluster |= reader.IsFromCluster;
        Facts = new(
            Facts.Server?.Number > reader.Server?.Number ? Facts.Server : reader.Server ?? Facts.Server,
            Facts.Memory + reader.UsedMemory,
            IsVerified: Facts.IsVerified && reader.HasChecksum,
            HasModuleData: Facts.HasModuleData || reader.HasModuleData);
    }

    /// <summary>Shards share no key, and nothing says which of two values is the newer one.</summary>
    private void RequireDistinctKeys(long keys, CancellationToken stop)
    {
        IEnumerable<(RdbEntry, string)> ListKeys() =>
            from file in _files
            from entry in Read(file, reader => reader.Read(values: false), stop)
            where entry.Key is not null
            select (entry, file.Path);

        if (RepeatedKeys.Find(ListKeys, keys, mostHashes: ValueReader.LargestPiece / sizeof(ulong)) is not var (key, first, second))
            return;
        throw new BackupException(paths.Count == 1
            ? $"{first}: has the key {key} twice; use another copy of the data [rdb-damaged]"
            : $"the key {key} is in both {first} and {second}, so these are not two shards of one export. Pass one file for each shard, "
                + "without those of replicas or of other exports. If slots were moving, export again [key-in-two-files]");
    }
}
