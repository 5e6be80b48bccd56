using System.Text;

namespace RedisInfra.Backups.Tests;

/// <summary>Builds RDB files with content that the installed server cannot write itself.</summary>
internal sealed class RdbFile(string header = "REDIS0010")
{
    private readonly RdbOutput _output = new RdbOutput().Bytes(Encoding.ASCII.GetBytes(header));

    public RdbFile Database(int index)
    {
        _output.Byte(254).Length(index);
        return this;
    }

    public RdbFile Opcode(byte code, Action<RdbOutput>? writeContent = null)
    {
        _output.Byte(code);
        writeContent?.Invoke(_output);
        return this;
    }

    public RdbFile Key(string key, byte type, Action<RdbOutput> writeValue)
    {
        writeValue(_output.Byte(type).Text(Encoding.UTF8.GetBytes(key)));
        return this;
    }

    public RdbFile Text(string key, int length = 1) => Key(key, RdbType.Text, value => value.Text(new byte[length]));

    public RdbFile Library(string name, string body)
    {
        _output.Byte(RdbType.Library).Text(Encoding.UTF8.GetBytes($"#!lua name={name}\n{body}"));
        return this;
    }

    /// <summary>Adds data that a module stores outside keys: its type's ID, when to load it, and a string.</summary>
    public RdbFile ModuleData()
    {
        _output.Byte(247).Length(1).Length(2).Length(2).Length(5).Text("index"u8).Length(0);
        return this;
    }

    /// <summary>Adds what the search module stores if it has no index: a count of zero.</summary>
    public RdbFile EmptyModuleData()
    {
        _output.Byte(247).Length(1).Length(2).Length(2).Length(2).Length(0).Length(0);
        return this;
    }

    /// <summary>Gives the next key an expiry time, as Unix time in milliseconds.</summary>
    public RdbFile ExpiresAt(long milliseconds)
    {
        _output.Byte(252).Int64(milliseconds);
        return this;
    }

    public byte[] ToBytes(bool checksum = true)
    {
        byte[] content = [.. DumpPayload.ValueOf(_output.ToPayload(RdbFormat.Oldest)), 255];
        return [.. content, .. BitConverter.GetBytes(checksum ? System.IO.Hashing.Crc64.HashToUInt64(DumpPayload.Checksum, content) : 0)];
    }
}
