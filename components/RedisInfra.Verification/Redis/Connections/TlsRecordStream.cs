using System.Buffers.Binary;

namespace RedisInfra.Verification;

/// <summary>The transport of an <see cref="System.Net.Security.SslStream"/>. It ends every read at the end of a TLS record.</summary>
/// <remarks>
/// SslStream decrypts all the records that it has received in one read, and discards them all if one is invalid. Redis 8.8 sends an invalid
/// record after a snapshot, so the snapshot's last bytes would be lost.
/// </remarks>
internal sealed class TlsRecordStream(Stream transport) : ReadOnlyStream
{
    // The record's type, two bytes of protocol version, and two bytes of length.
    private readonly byte[] _header = new byte[5];
    private int _headerBytes;
    private int _remainingPayload;

    public override bool CanWrite => true;

    public override bool CanTimeout => transport.CanTimeout;

    public override int ReadTimeout
    {
        get => transport.ReadTimeout;
        set => transport.ReadTimeout = value;
    }

    public override int Read(Span<byte> buffer) => Advance(buffer[..transport.Read(buffer[..Limit(buffer.Length)])]);

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var count = await transport.ReadAsync(buffer[..Limit(buffer.Length)], cancellationToken);
        return Advance(buffer.Span[..count]);
    }

    public override void Write(byte[] buffer, int offset, int count) => transport.Write(buffer, offset, count);

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        transport.WriteAsync(buffer, cancellationToken);

    public override void Flush() => transport.Flush();

    public override Task FlushAsync(CancellationToken cancellationToken) => transport.FlushAsync(cancellationToken);

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            transport.Dispose();
        base.Dispose(disposing);
    }

    private int Limit(int length) => Math.Min(length, _remainingPayload > 0 ? _remainingPayload : _header.Length - _headerBytes);

    private int Advance(ReadOnlySpan<byte> received)
    {
        if (_remainingPayload > 0)
        {
            _remainingPayload -= received.Length;
            return received.Length;
        }

        received.CopyTo(_header.AsSpan(_headerBytes));
        _headerBytes += received.Length;
        if (_headerBytes == _header.Length)
            (_headerBytes, _remainingPayload) = (0, BinaryPrimitives.ReadUInt16BigEndian(_header.AsSpan(^2)));
        return received.Length;
    }
}
