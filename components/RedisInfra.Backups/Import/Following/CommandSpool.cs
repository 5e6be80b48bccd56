namespace RedisInfra.Backups;

/// <summary>
/// A queue of commands for one producer and one consumer, which overflows into a temporary file. So neither this process nor
/// the source keeps the writes in memory while a snapshot is loaded.
/// </summary>
internal sealed class CommandSpool : IDisposable
{
    private const int ChunkBytes = 64 * 1024;

    private readonly Lock _lock = new();
    private readonly FileStream _file = SpoolFile.Create();
    private readonly Queue<int> _storedLengths = [];
    private readonly Queue<ReplicatedCommand> _oldest = [];
    private readonly MemoryStream _newest = new();
    private readonly BinaryWriter _writer;
    private long _readAt;
    private long _writeAt;

    public CommandSpool() => _writer = new(_newest);

    public void Add(ReplicatedCommand command)
    {
        lock (_lock)
        {
            _writer.Write(command.Offset);
            _writer.Write(command.ReceivedAt);
            _writer.Write(command.Words.Length);
            foreach (var word in command.Words)
            {
                _writer.Write(word.Length);
                _writer.Write(word);
            }

            if (_newest.Length >= ChunkBytes)
                _storedLengths.Enqueue(SpoolFile.WrapErrors(StoreNewest));
        }
    }

    /// <summary>Returns the oldest command without removing it, or null.</summary>
    public ReplicatedCommand? Peek()
    {
        if (_oldest.Count == 0)
            Decode(SpoolFile.WrapErrors(TakeChunk));
        return _oldest.TryPeek(out var command) ? command : null;
    }

    public void RemoveOldest() => _oldest.Dequeue();

    public void Dispose()
    {
        _file.Dispose();
        _writer.Dispose();
    }

    private int StoreNewest()
    {
        var chunk = TakeNewest();
        _file.Position = _writeAt;
        _file.Write(chunk);
        _writeAt += chunk.Length;
        return chunk.Length;
    }

    private byte[] TakeNewest()
    {
        var chunk = _newest.ToArray();
        _newest.SetLength(0);
        return chunk;
    }

    private byte[] TakeChunk()
    {
        lock (_lock)
        {
            if (!_storedLengths.TryDequeue(out var length))
                return TakeNewest();
            var chunk = new byte[length];
            _file.Position = _readAt;
            _file.ReadExactly(chunk);
            _readAt += length;
            if (_readAt == _writeAt)
                (_readAt, _writeAt) = (0, 0);
            return chunk;
        }
    }

    private void Decode(byte[] chunk)
    {
        using var reader = new BinaryReader(new MemoryStream(chunk));
        while (reader.BaseStream.Position < chunk.Length)
        {
            var offset = reader.ReadInt64();
            var receivedAt = reader.ReadInt64();
            var words = new byte[reader.ReadInt32()][];
            for (var i = 0; i < words.Length; i++)
                words[i] = reader.ReadBytes(reader.ReadInt32());
            _oldest.Enqueue(new(offset, words) { ReceivedAt = receivedAt });
        }
    }
}
