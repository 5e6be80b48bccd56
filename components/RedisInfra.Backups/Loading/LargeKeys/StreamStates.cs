using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>
/// Keeps the state of each large stream from an earlier reading of the source. A state follows its stream's entries, but must
/// be written before them, because only <c>RESTORE</c> recreates consumer groups exactly.
/// </summary>
internal sealed class StreamStates
{
    private readonly Dictionary<(int Database, RedisKey Key), RdbEntry> _states = [];
    private long _bytes;

    /// <summary>The empty streams to which the entries are added.</summary>
    public IEnumerable<RdbEntry> All => _states.Values;

    /// <summary>Keeps the entry if it is a stream's state.</summary>
    public void Add(RdbEntry entry)
    {
        if (entry.Piece is not { Kind: ValueKind.Stream, IsLast: true })
            return;
        _states[(entry.Database, entry.Key)] = entry with { Value = StreamValue.Rewind(entry), ExpiresAt = null };
        _bytes += entry.Value.Length;
        if (_bytes > ValueReader.LargestPiece)
        {
            throw new BackupException(
                $"the pending entries of large streams, such as {entry.QuotedKey}, do not fit into this process. Raise "
                + "`platform.resources.jobs` for a Job, or run the command on a larger machine [value-too-large]");
        }
    }

    public RdbEntry Of(RdbEntry piece) => _states.GetValueOrDefault((piece.Database, piece.Key)) ?? throw new BackupException(
        $"the key {piece.QuotedKey} was deleted during the restore; stop the clients, and run the same command again [keys-missing]");
}
