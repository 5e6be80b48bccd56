using System.Collections.Immutable;
using System.Text;

namespace RedisInfra.Backups;

/// <summary>Collects one shard's stream in temporary files, with its marks, until the next segment takes them. Threads may share it.</summary>
internal sealed class ShardRecorder : IDisposable
{
    /// <summary>An hour of marks whose bytes have not arrived.</summary>
    private const int MostPendingMarks = 3600;

    /// <summary>Without a newer sample, the bytes may have waited in a buffer while the archiver was paused.</summary>
    private static readonly TimeSpan s_oldestSample = TimeSpan.FromSeconds(3);

    private readonly Lock _lock = new();
    private readonly List<PendingMark> _pending = [];
    private readonly TimeProvider _time;
    private List<OpenPart> _parts = [];
    private StreamLineage _lineage;
    private CommandScanner _scanner;
    private DateTimeOffset _through;
    private ImmutableSortedDictionary<int, long> _databases;
    private NodeSample? _primary;
    private bool _wasLoaded;
    private bool _wasResumed;
    private bool _hasRestarted;

    /// <summary>The end of the last complete command, if no mark is there yet.</summary>
    private TimeMark? _unmarkedEnd;

    /// <param name="previous">The shard in the last stored segment, or at the start of a new chain.</param>
    public ShardRecorder(ShardIndex previous, TimeProvider time)
    {
        (Slots, _lineage, _through, _databases, _time) = (previous.Slots, previous.Lineage, previous.Through, previous.Databases, time);
        _wasLoaded = previous.WasLoaded;
        _scanner = ScannerFrom(_lineage.End.Offset);
        _parts.Add(new(_scanner.Received));
    }

    public string? Slots { get; }

    /// <summary>The position from which the stream resumes, which is never inside a command or a transaction.</summary>
    public StreamLineage Lineage
    {
        get
        {
            lock (_lock)
                return _lineage with { End = _lineage.End with { Offset = _scanner.Boundary } };
        }
    }

    public long Received => _scanner.Received;

    /// <summary>How many commands have changed data. The stream of an idle deployment still has pings and messages.</summary>
    public long Writes { get; private set; }

    /// <summary>The bytes that no segment has taken yet.</summary>
    public long UnsealedBytes
    {
        get
        {
            lock (_lock)
                return _parts.Sum(part => part.Bytes.Position);
        }
    }

    public bool HasNews
    {
        get
        {
            lock (_lock)
                return _hasRestarted || _parts.Exists(part => part.Bytes.Position > 0 || part.Marks.Count > 0);
        }
    }

    /// <summary>Begins the bytes of a new connection.</summary>
    public void Resume(StreamLineage lineage)
    {
        lock (_lock)
        {
            _lineage = lineage;
            _wasResumed = true;
            _scanner = ScannerFrom(lineage.End.Offset);
            _parts.Add(new(lineage.End.Offset));
            CommitMarks();
        }
    }

    /// <exception cref="HistoryLostException">The stream cannot be replayed beyond these bytes.</exception>
    public void Append(ReadOnlySpan<byte> bytes)
    {
        lock (_lock)
        {
            _parts[^1].Write(bytes);
            _scanner.Scan(bytes);
            var hasRecentSample = _primary is not null && _time.GetElapsedTime(_primary.ReadAt) < s_oldestSample;
            _unmarkedEnd = hasRecentSample ? new(EstimateTime(), _scanner.Boundary) : null;
            CommitMarks();
        }
    }

    /// <summary>Notes the primary's time and offset. They become a mark when the stream has arrived up to there.</summary>
    public void Mark(NodeSample primary)
    {
        lock (_lock)
        {
            _primary = primary;
            _pending.Add(new(primary.At, primary.Position, primary.Databases));
            if (_pending.Count > MostPendingMarks)
                _pending.RemoveAt(0);
            CommitMarks();
        }
    }

    /// <summary>Marks the end of a connection's bytes, so that the last writes before a crash can be restored.</summary>
    public void MarkEnd()
    {
        lock (_lock)
        {
            // If the stream was behind, its end is older than the time at which it arrived.
            var wasBehind = _pending.Exists(mark => mark.Position.History == _lineage.End.History);
            if (_unmarkedEnd is { } end && !wasBehind)
            {
                _through = end.At > _through ? end.At : _through;
                _parts[^1].Marks.Add(end with { At = _through });
            }

            _unmarkedEnd = null;
        }
    }

    /// <summary>Sets <see cref="ShardIndex.HasRestarted"/>, unless no node ever continued the stream, which may be a stranger's.</summary>
    public void NoteRestart() => _hasRestarted = _wasResumed;

    /// <summary>Hands over everything since the last call. The caller disposes the files.</summary>
    public (ShardIndex Index, IReadOnlyList<Stream> Parts) Seal()
    {
        lock (_lock)
        {
            var parts = _parts;
            _parts = [new(_scanner.Received)];
            var described = parts.Select(part => new StreamPart(part.Start, [.. part.Marks]));
            var index = new ShardIndex(Slots, Lineage, _through, _databases, [.. described])
            {
                WasLoaded = _wasLoaded,
                HasRestarted = _hasRestarted,
            };
            return (index, [.. parts.Select(part => part.Bytes)]);
        }
    }

    public void Dispose() => _parts.ForEach(part => part.Bytes.Dispose());

    // A mark that is passed over belongs to writes that a failover lost.
    private void CommitMarks()
    {
        if (_pending.Count == 0)
            return;
        var lineage = Lineage;
        var arrived = _pending.FindLastIndex(mark => lineage.Contains(mark.Position)) + 1;
        foreach (var (at, position, databases) in _pending.Take(arrived).Where(mark => lineage.Contains(mark.Position)))
        {
            _parts[^1].Marks.Add(new(at, position.Offset));
            _databases = databases;
            _through = at > _through ? at : _through;
            if (position.Offset >= _unmarkedEnd?.Offset)
                _unmarkedEnd = null;
        }

        _pending.RemoveRange(0, arrived);
    }

    private static bool ChangesNoData(ReadOnlySpan<byte> name) =>
        name.SequenceEqual("PING"u8) || name.SequenceEqual("PUBLISH"u8) || name.SequenceEqual("SELECT"u8) || name.SequenceEqual("REPLCONF"u8);

    // The first argument only has to show whether it is a restore's marker or flush option.
    private CommandScanner ScannerFrom(long offset) => new(offset, _ => new(Count: 1, BytesOfEach: 64), OnCommand);

    private void OnCommand(ScannedCommand command)
    {
        var name = command.Name;
        if (ChangesNoData(name))
            return;
        var argument = command.KeptArguments > 0 ? command.Argument(0) : [];
        Writes++;
        _wasLoaded |= RestoreMarker.Is(argument) && (name.SequenceEqual("DEL"u8) || name.SequenceEqual("UNLINK"u8));
        if (name.SequenceEqual("FLUSHALL"u8) || name.SequenceEqual("FLUSHDB"u8))
        {
            var mark = new TimeMark(EstimateTime(), _scanner.Boundary, Encoding.ASCII.GetString(name));
            _parts[^1].Marks.Add(mark with { ByRestore = Ascii.Equals(argument, RestoreMarker.FlushOption) });
        }

        // Nothing orders two shards' streams, so a cut during a move could lose or double a key.
        var movesKeys = name.SequenceEqual("CLUSTER"u8) || name.SequenceEqual("TRIMSLOTS"u8) || name.SequenceEqual("RESTORE-ASKING"u8);
        if (movesKeys && Slots is not null)
            throw new HistoryLostException("hash slots are moving between shards");
    }

    /// <summary>Returns the primary's time now, but before any mark that is known to follow the scanned commands.</summary>
    private DateTimeOffset EstimateTime()
    {
        var now = _primary is null ? _time.GetUtcNow() : _primary.At + _time.GetElapsedTime(_primary.ReadAt);
        var later = _pending.Where(mark => mark.Position.Offset > _scanner.Boundary).Select(mark => mark.At.AddMilliseconds(-1));
        return DateTimeOffset.FromUnixTimeMilliseconds(later.Append(now).Min().ToUnixTimeMilliseconds());
    }

    private sealed record PendingMark(DateTimeOffset At, ReplicationPosition Position, ImmutableSortedDictionary<int, long> Databases);

    private sealed record OpenPart(long Start)
    {
        public FileStream Bytes { get; } = SpoolFile.Create();

        public List<TimeMark> Marks { get; } = [];

        public void Write(ReadOnlySpan<byte> bytes)
        {
            try
            {
                Bytes.Write(bytes);
            }
            catch (IOException e)
            {
                // Otherwise it would be taken for a broken link.
                throw new BackupException($"the archiver cannot write to {Path.GetTempPath()}: {e.Message}", e);
            }
        }
    }
}
