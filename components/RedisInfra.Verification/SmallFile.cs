using System.Buffers;

namespace RedisInfra.Verification;

/// <summary>
/// Reads a file that a user names and that must fit in memory. It counts what it reads, because a pipe or a device has no length.
/// docs/reference/limits.md states the limits.
/// </summary>
internal static class SmallFile
{
    /// <summary>The limit of a password, a key or a list of certificates. A Kubernetes Secret holds no more.</summary>
    public const int MaxSecretBytes = 1 << 20;

    /// <summary>The limit of a YAML or JSON document.</summary>
    public const int MaxDocumentBytes = 16 << 20;

    private const int ChunkBytes = 16 << 10;

    /// <summary>Reads UTF-8, or the encoding that a byte order mark names.</summary>
    /// <exception cref="FileTooLargeException">The file exceeds the limit.</exception>
    public static string ReadText(string path, int limit)
    {
        using var file = File.OpenRead(path);
        return ReadText(file, limit);
    }

    /// <inheritdoc cref="ReadText(string, int)"/>
    public static string ReadText(Stream input, int limit)
    {
        using var reader = new StreamReader(new MemoryStream(ReadBytes(input, limit)));
        return reader.ReadToEnd();
    }

    /// <exception cref="FileTooLargeException">The file exceeds the limit.</exception>
    public static byte[] ReadBytes(string path, int limit)
    {
        using var file = File.OpenRead(path);
        return ReadBytes(file, limit);
    }

    /// <inheritdoc cref="ReadBytes(string, int)"/>
    public static byte[] ReadBytes(Stream input, int limit)
    {
        var content = new ArrayBufferWriter<byte>();
        while (input.Read(content.GetSpan(ChunkBytes)[..ChunkBytes]) is > 0 and var count)
        {
            if (content.WrittenCount + count > limit)
                throw new FileTooLargeException(limit);
            content.Advance(count);
        }

        return content.WrittenSpan.ToArray();
    }
}
