using System.Globalization;
using System.Text;

namespace RedisInfra.Backups;

/// <summary>Reads a snapshot of Redis up to 8.8 or of Valkey, key by key.</summary>
internal sealed class RdbReader(Stream stream)
{
    private const int Checksummed = 5;

    private readonly RdbInput _input = new(stream);
    private bool _ofValkey;
    private int? _version;

    /// <summary>The format's number: servers read those up to their own.</summary>
    public int Version => _version ??= ReadHead();

    /// <summary>The server that wrote the snapshot. Known once the first key has been read.</summary>
    public ServerVersion? Server { get; private set; }

    /// <summary>That server's <c>used_memory</c>; 0 if the snapshot does not say.</summary>
    public long UsedMemory { get; private set; }

    /// <summary>Whether the snapshot ended with a checksum. Known once it has been read completely.</summary>
    public bool HasChecksum { get; private set; }

    /// <summary>Whether a module stored data outside keys, which is skipped. Known once the snapshot has been read completely.</summary>
    public bool HasModuleData { get; private set; }

    /// <param name="values">Whether to read values, too.</param>
    /// <exception cref="InvalidDataException">It is no snapshot, or a damaged one.</exception>
    /// <exception cref="NotSupportedException">It is of a server newer than this.</exception>
    public IEnumerable<RdbEntry> Read(bool values)
    {
        var version = Version;
        var database = 0;
        long? expiry = null;
        while (true)
        {
            var code = _input.Byte();
            switch (code)
            {
                case 255: // the end
                    var sum = _input.Checksum();
                    var written = version >= Checksummed ? (ulong)_input.Int64() : 0;
                    HasChecksum = written != 0; // 0 with `rdbchecksum no`
                    if (HasChecksum && written != sum)
                        throw new InvalidDataException("the RDB data is damaged: its checksum does not match [rdb-damaged]");
                    yield break;
                case 254:
                    database = _input.Length() is < int.MaxValue and var index ? (int)index : throw new InvalidDataException("invalid database number");
                    break;
                case 253: // seconds
                    expiry = BitConverter.ToUInt32(_input.Bytes(sizeof(uint))) * 1000L;
                    break;
                case 252:
                    expiry = _input.Int64();
                    break;
                case 251 or 250 or 249 or 248 or 247 or 244:
                    SkipRemark(code);
                    break;
                case RdbType.Library:
                    yield return new(database, Key: null, ExpiresAt: null, _input.Text());
                    break;
                case >= 200:
                    throw new NotSupportedException($"unsupported RDB opcode {code}");
                default:
                    yield return new(database, _input.Text(), expiry, ReadValue(code, values));
                    expiry = null;
                    break;
            }
        }
    }

    private int ReadHead()
    {
        var head = Encoding.ASCII.GetString(_input.Bytes(9));
        _ofValkey = head.StartsWith("VALKEY", StringComparison.Ordinal);
        return (_ofValkey || head.StartsWith("REDIS", StringComparison.Ordinal))
            && int.TryParse(head.AsSpan(_ofValkey ? 6 : 5), NumberStyles.None, CultureInfo.InvariantCulture, out var version)
            ? version
            : throw new InvalidDataException("not an RDB file [not-an-rdb-file]");
    }

    private byte[] ReadValue(byte type, bool kept)
    {
        if (kept)
            return DumpPayload.Of(_input.Keep(type, () => RdbValue.Skip(_input, type, _ofValkey)), Version);
        RdbValue.Skip(_input, type, _ofValkey);
        return [];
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
            case "aof-base" or "aof-preamble" when value is "1": // the second name is from before Redis 7
                throw new InvalidDataException("this is only the base of an AOF and lacks later writes. Load the complete AOF into a server and import from that server [aof-base-file]");
        }
    }

    // Hints about sizes and use, and what a module says outside of keys.
    private void SkipRemark(byte code)
    {
        switch (code)
        {
            case 251:
                _input.Length();
                _input.Length();
                break;
            case 250:
                ReadAuxiliaryField(Encoding.ASCII.GetString(_input.Text()), Encoding.ASCII.GetString(_input.Text()));
                break;
            case 249:
                _input.Byte();
                break;
            case 248:
                _input.Length();
                break;
            case 247:
                HasModuleData = true;
                _input.Length();
                RdbValue.SkipModule(_input);
                break;
            default:
                _input.Length();
                _input.Length();
                _input.Length();
                break;
        }
    }
}
