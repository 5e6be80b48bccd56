namespace RedisInfra.Backups;

/// <summary>Keeps entries in a <see cref="SpoolFile"/>.</summary>
internal sealed class EntrySpool : IDisposable
{
    /// <summary>Stands for null in place of a length or an expiry time.</summary>
    private const int None = -1;

    private readonly FileStream _file;
    private readonly BufferedStream _buffered;
    private readonly BinaryWriter _writer;
    private long _count;

    public EntrySpool()
    {
        _file = SpoolFile.Create();
        _buffered = new(_file, 256 * 1024);
        _writer = new(_buffered);
    }

    public void Add(RdbEntry entry) => _count = SpoolFile.WrapErrors(() =>
    {
        _writer.Write(entry.Database);
        Write(entry.Key);
        _writer.Write(entry.ExpiresAt ?? None);
        Write(entry.Value);
        Write(entry.Piece);
        _writer.Write(entry.IsBlessed);
        return _count + 1;
    });

    public IEnumerable<RdbEntry> Read()
    {
        SpoolFile.WrapErrors(() => _buffered.Seek(0, SeekOrigin.Begin));
        var reader = new BinaryReader(_buffered);
        for (var i = 0L; i < _count; i++)
        {
            var database = reader.ReadInt32();
            var key = ReadBytes(reader);
            var expiresAt = reader.ReadInt64();
            var value = ReadBytes(reader)!;
            yield return new(database, key, expiresAt == None ? null : expiresAt, value) { Piece = ReadPiece(reader), IsBlessed = reader.ReadBoolean() };
        }
    }

    // Disposes only the file. Disposing the write buffer would flush it, which would fail again on a full disk.
    public void Dispose() => _file.Dispose();

    private static byte[]? ReadBytes(BinaryReader reader)
    {
        var length = reader.ReadInt32();
        return length == None ? null : reader.ReadBytes(length);
    }

    private static ValuePiece? ReadPiece(BinaryReader reader) =>
        reader.ReadBoolean() ? new((ValueKind)reader.ReadByte(), reader.ReadBoolean(), reader.ReadBoolean(), reader.ReadInt64()) : null;

    private void Write(ValuePiece? piece)
    {
        _writer.Write(piece is not null);
        if (piece is null)
            return;
        _writer.Write((byte)piece.Kind);
        _writer.Write(piece.IsFirst);
        _writer.Write(piece.IsLast);
        _writer.Write(piece.TextLength);
    }

    private void Write(byte[]? bytes)
    {
        _writer.Write(bytes?.Length ?? None);
        _writer.Write(bytes ?? []);
    }
}
