using System.IO.Hashing;
using Microsoft.Win32.SafeHandles;
using RedisInfra.Client;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>A string of a reply, in the file of a <see cref="ReplySpool"/>. It is valid until that spool is disposed.</summary>
internal sealed class SpooledBytes(SafeFileHandle file, long start, long length) : IBulkSink
{
    private long _written;

    public long Length => length;

    public void Write(ReadOnlySpan<byte> bytes)
    {
        try
        {
            RandomAccess.Write(file, bytes, start + _written);
            _written += bytes.Length;
        }
        catch (IOException e)
        {
            // Otherwise a full disk would count as a failure of the server's connection.
            SpoolFile.WrapErrors<int>(() => throw new IOException(e.Message, e));
        }
    }

    public Stream Open(long offset, long count) => new Section(file, start + offset, start + offset + count);

    public byte[] Read(long offset, long count)
    {
        var bytes = new byte[count];
        using var section = Open(offset, count);
        section.ReadExactly(bytes);
        return bytes;
    }

    public UInt128 HashOfFirst(long count)
    {
        var hash = new XxHash128();
        using var section = new BufferedStream(Open(0, count), bufferSize: 64 * 1024);
        hash.Append(section);
        return hash.GetCurrentHashAsUInt128();
    }

    private sealed class Section(SafeFileHandle file, long start, long end) : ReadOnlyStream
    {
        private long _next = start;

        public override int Read(Span<byte> buffer)
        {
            var count = RandomAccess.Read(file, buffer[..(int)Math.Min(buffer.Length, end - _next)], _next);
            _next += count;
            return count;
        }
    }
}
