using System.Buffers;
using System.Globalization;
using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Reads a snapshot of Redis up to 8.12 or of Valkey up to 9.2, key by key.</summary>
/// <remarks>
/// A Valkey node's copies of the keys in a slot that it is importing are left out, because they belong to another shard. A file that a Valkey replica
/// saved during a forkless synchronization can contain commands, and is then refused. What a module attaches to a key counts as module data.
/// </remarks>
internal sealed class RdbReader(Stream stream)
{
    private const int FirstVersionWithChecksum = 5;
    private const int LongestAuxiliaryText = 1024;
    private const int SlotCount = 16384;
    private const byte EndOfFile = 255;

    // A page blob is filled up with zeros, and `redis-cli --rdb -` leaves the hexadecimal mark that ends a transfer.
    private static readonly SearchValues<byte> s_padding = SearchValues.Create("\0\r\n 0123456789abcdef"u8);

    private readonly RdbInput _input = new(stream) { CaptureLimit = ValueReader.LargestPiece };
    private readonly Dictionary<string, string> _fields = new(StringComparer.Ordinal);
    private int? _version;

    /// <summary>The slots that a Valkey node was importing. Its keys in them are incomplete copies of another shard's, and are left out.</summary>
    private bool[]? _isImportedSlot;

    /// <summary>Whether an earlier pass has checked the values.</summary>
    public bool IsChecked { get; init; }

    /// <summary>Whether a large value is returned in pieces.</summary>
    public bool Splits { get; init; } = true;

    /// <summary>If set, the values of all other keys are skipped.</summary>
    public Predicate<byte[]>? Selects { get; init; }

    /// <summary>The RDB format version. A server can read versions up to its own.</summary>
    public int Version => _version ??= ReadHeader();

    /// <summary>The server that wrote the snapshot. Known once the first key has been read.</summary>
    public ServerVersion? Server { get; private set; }

    /// <summary>That server's <c>used_memory</c>; 0 if the snapshot does not say.</summary>
    public long UsedMemory { get; private set; }

    /// <summary>Null if the snapshot does not say. Known once the first key has been read.</summary>
    public SnapshotPosition? Position => SnapshotPosition.Of(_fields);

    /// <summary>Whether the snapshot ended with a checksum. Known once it has been read completely.</summary>
    public bool HasChecksum { get; private set; }

    /// <summary>Whether a module stored data outside keys, which is skipped. Known once the snapshot has been read completely.</summary>
    public bool HasModuleData { get; private set; }

    /// <summary>Whether one of the keys read so far is a Redis hash with field TTLs.</summary>
    public bool HasFieldTtls { get; private set; }

    /// <summary>Whether a cluster's node wrote the snapshot. Only Redis 7.4, Valkey 8 and later say so.</summary>
    public bool IsFromCluster { get; private set; }

    /// <param name="values">Whether to check and return the values. If false, they are skipped.</param>
    /// <exception cref="InvalidDataException">The stream is not an RDB file, or is damaged.</exception>
    /// <exception cref="NotSupportedException">The file has an opcode or a value type that this release does not know.</exception>
    public IEnumerable<RdbEntry> Read(bool values) => Read(values, values && !IsChecked ? ValueCheck.ForLoad() : null);

    /// <summary>Checks the values, and returns the keys without them.</summary>
    public IEnumerable<RdbEntry> Check(ValueCheck check) => Read(values: false, check);

    /// <summary>Refuses data after the snapshot, which a server would ignore.</summary>
    public void RequireEnd()
    {
        if (!_input.EndsWithOnly(s_padding))
            throw new InvalidDataException("has more data after its snapshot. If it was joined from several files, pass those files instead [rdb-trailing-data]");
    }

    private IEnumerable<RdbEntry> Read(bool values, ValueCheck? check)
    {
        var valueReader = new ValueReader(_input, Version, Splits) { Check = check };
        var database = 0;
        (long? expiry, bool isBlessed) = (null, false);
        while (_input.Byte() is not EndOfFile and var code)
        {
            switch (code)
            {
                case 254: // SELECTDB
                    database = _input.Length() is < int.MaxValue and var index ? (int)index : throw new InvalidDataException("invalid database number");
                    break;
                case 253: // the next key's expiry time, in seconds
                    expiry = BitConverter.ToUInt32(_input.Bytes(sizeof(uint))) * 1000L;
                    break;
                case 252: // the next key's expiry time, in milliseconds
                    expiry = _input.Int64();
                    break;
                case 251 or 250 or 249 or 248 or 247 or 244:
                    IsFromCluster |= code == 244;
                    ReadMetadata(code);
                    break;
                case RdbType.Library:
                    yield return new(database, Key: null, ExpiresAt: null, _input.Text());
                    break;
                case 241 when !RdbFormat.IsValkey(Version): // KEY_NOEVICT
                    isBlessed = true;
                    break;
                case >= 200:
                    ReadOwnOpcode(code, valueReader.Templates);
                    break;
                default:
                    HasFieldTtls |= code is RdbType.RedisHashWithTtls or RdbType.RedisHashListpackWithTtls;
                    var key = new RdbEntry(database, _input.Text(), expiry, []) { IsBlessed = isBlessed };
                    (expiry, isBlessed) = (null, false);
                    if (_isImportedSlot?[HashSlot.Of(key.Key)] == true)
                    {
                        valueReader.Skip(key, code);
                        break;
                    }

                    var isSelected = values && Selects?.Invoke(key.Key!) != false;
                    yield return isSelected ? valueReader.ReadFirst(key, code) : valueReader.Skip(key, code, checks: !values && check is not null);
                    while (valueReader.ReadNext() is { } piece)
                        yield return piece;
                    break;
            }
        }

        ReadChecksum();
    }

    private void ReadChecksum()
    {
        var sum = _input.Checksum();
        var written = Version >= FirstVersionWithChecksum ? (ulong)_input.Int64() : 0;
        HasChecksum = written != 0; // 0 with `rdbchecksum no`
        if (HasChecksum && written != sum)
            throw new InvalidDataException("the RDB data is damaged: its checksum does not match [rdb-damaged]");
    }

    /// <summary>Reads an opcode that Redis and Valkey number independently.</summary>
    private void ReadOwnOpcode(byte code, HashTemplates templates)
    {
        switch (code, RdbFormat.IsValkey(Version))
        {
            case (242, false): // HASH_TEMPLATE
                templates.Add(_input);
                break;
            case (243, false): // KEY_META: what modules have attached to the next key, each after the four bytes of its class
                HasModuleData = true;
                for (var classes = _input.Length(); classes > 0; classes--)
                {
                    _input.Skip(sizeof(uint));
                    RdbValue.SkipModule(_input);
                }

                break;
            case (242, true): // UPDATE, which only a replica that asks for it gets
                throw new NotSupportedException("the snapshot has commands from a forkless replication, which only a server can run. Load it into Valkey, and import from there [rdb-unsupported]");
            case (243, true): // SLOT_IMPORT
                ReadImportedSlots();
                break;
            default:
                throw RdbValue.Unsupported($"opcode {code}");
        }
    }

    private void ReadImportedSlots()
    {
        _isImportedSlot ??= new bool[SlotCount];
        _input.SkipText(); // the migration's name
        for (var ranges = _input.Length(); ranges > 0; ranges--)
        {
            var (first, last) = (_input.Length(), _input.Length());
            if (first > last || last >= SlotCount)
                throw new InvalidDataException("invalid range of hash slots [rdb-damaged]");
            _isImportedSlot.AsSpan((int)first..((int)last + 1)).Fill(value: true);
        }
    }

    /// <summary>Returns an empty text in place of a long one, such as a cached script.</summary>
    private string ReadAuxiliaryText() => _input.TryText(LongestAuxiliaryText, out var text) ? Encoding.ASCII.GetString(text) : "";

    private int ReadHeader()
    {
        var head = Encoding.ASCII.GetString(_input.Bytes(9));
        var magic = head.StartsWith("VALKEY", StringComparison.Ordinal) ? "VALKEY" : "REDIS";
        if (head.StartsWith(magic, StringComparison.Ordinal)
            && int.TryParse(head.AsSpan(magic.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var version))
        {
            return version;
        }

        throw new InvalidDataException("not an RDB file [not-an-rdb-file]");
    }

    private void ReadAuxiliaryField(string name, string value)
    {
        switch (name)
        {
            case "redis-ver" or "valkey-ver":
                Server = ServerVersion.Parse(isValkey: name is "valkey-ver", value);
                break;
            case "used-mem" when long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var bytes):
                UsedMemory = bytes;
                break;
            case "slot-info":
                IsFromCluster = true;
                break;
            case "repl-id" or "repl-offset" or "repl-stream-db" or "ctime":
                _fields[name] = value;
                break;
            case "aof-base" or "aof-preamble" when value is "1": // the second name is from before Redis 7
                throw new InvalidDataException("this is only the base of an AOF and lacks later writes. Load the complete AOF into a server and import from that server [aof-base-file]");
        }
    }

    // Reads the opcodes that describe the file or the next key, and the data that modules store outside keys.
    private void ReadMetadata(byte code)
    {
        switch (code)
        {
            case 251: // RESIZEDB: the sizes of the hash tables
                _input.Length();
                _input.Length();
                break;
            case 250: // AUX: a name and a value
                ReadAuxiliaryField(ReadAuxiliaryText(), ReadAuxiliaryText());
                break;
            case 249: // the next key's LFU counter
                _input.Byte();
                break;
            case 248: // the next key's LRU idle time
                _input.Length();
                break;
            case 247: // MODULE_AUX
                _input.Length();
                _input.Length(); // when the module loads the data: a type, and its value
                _input.Length();
                HasModuleData |= RdbValue.SkipModule(_input);
                break;
            default: // 244, SLOT_INFO: a hash slot and the sizes of its tables
                _input.Length();
                _input.Length();
                _input.Length();
                break;
        }
    }
}
