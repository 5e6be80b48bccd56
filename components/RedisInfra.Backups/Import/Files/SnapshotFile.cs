using System.IO.Compression;
using K4os.Compression.LZ4.Streams;

namespace RedisInfra.Backups;

/// <summary>Opens an RDB file that may be compressed as a whole: with gzip, as some services export it, or by Valkey's <c>rdbcompression</c>.</summary>
internal static class SnapshotFile
{
    /// <summary>Valkey's header has "VCS", a version, the codec, a reserved byte and the kind of content.</summary>
    private const int ValkeyHeaderLength = 7;
    private const byte Lz4 = 1, Zstandard = 2;

    /// <summary>Returns the RDB data from its start. Null if that is the file itself.</summary>
    public static Stream? Decompress(Stream file)
    {
        Span<byte> head = stackalloc byte[ValkeyHeaderLength];
        file.Position = 0;
        head = head[..file.ReadAtLeast(head, head.Length, throwOnEndOfStream: false)];
        if (head.StartsWith("VCS"u8))
        {
            return head[3..] switch
            {
                [1, Lz4, 0, 1] => LZ4Stream.Decode(file, leaveOpen: true),
                [1, Zstandard, 0, 1] => new ZstandardStream(file, CompressionMode.Decompress, leaveOpen: true),
                _ => throw new NotSupportedException("has a compression that this release does not know; upgrade RedisInfra [rdb-unsupported]"),
            };
        }

        file.Position = 0;
        return head is [0x1F, 0x8B, ..] ? new GZipStream(file, CompressionMode.Decompress, leaveOpen: true) : null;
    }

    /// <summary>Returns whether a file in a folder is one to import. A damaged or unreadable export counts, so that it fails the import.</summary>
    public static bool IsExport(FileInfo file)
    {
        var describesAnother = file.Extension.ToLowerInvariant() is ".md5" or ".sha1" or ".sha256" or ".sha512" or ".crc" or ".json" or ".txt";
        if ($"{file.Name}.".Contains(".rdb.", StringComparison.OrdinalIgnoreCase))
            return !describesAnother;
        // A socket or a pipe has no length, and opening it could block.
        if (file.Length == 0)
            return false;
        using var stored = file.OpenRead();
        using var decompressed = Decompress(stored);
        Span<byte> head = stackalloc byte["VALKEY0".Length];
        head = head[..(decompressed ?? stored).ReadAtLeast(head, head.Length, throwOnEndOfStream: false)];
        return head.StartsWith("REDIS0"u8) || head.StartsWith("VALKEY0"u8);
    }
}
