using System.Globalization;
using RedisInfra.Client;

namespace RedisInfra.Verification;

/// <summary>
/// Reads a node's RDB snapshot by connecting as a new replica, and stops at the snapshot's end. The node forks as for any full sync, and keeps
/// no file.
/// </summary>
internal sealed class SnapshotStream : ReadOnlyStream
{
    private const string CutShort = "the node closed the connection before the snapshot was complete";

    /// <summary>A node sends a keepalive every second while it prepares the snapshot.</summary>
    private static readonly TimeSpan s_stallTimeout = TimeSpan.FromSeconds(120);

    private readonly Stream _connection;
    private readonly byte[] _buffer = new byte[RespConnection.MaxBufferBytes];
    private readonly byte[] _endMarker;
    private long _remaining;
    private int _next;
    private int _end;
    private bool _ended;

    private SnapshotStream(RespConnection connection, (long Length, byte[] EndMarker) header)
    {
        (_remaining, _endMarker) = header;
        (_connection, var received) = connection.Detach();
        received.CopyTo(_buffer);
        _end = received.Length;
        LookForEnd(); // a small snapshot may already be in the buffer
    }

    /// <summary>The replication ID of a snapshot from <see cref="OpenAsReplicaAsync"/>.</summary>
    public string ReplicationId { get; private init; } = "";

    public long ReplicationOffset { get; private init; }

    /// <exception cref="RefusedException">The server refused. The message is its reply.</exception>
    public static Task<SnapshotStream> OpenAsync(Stream connection, string[] credentials, CancellationToken stop) =>
        OpenAsync(connection, credentials, follows: false, stop);

    /// <summary>Requests a snapshot that the replication stream follows.</summary>
    public static Task<SnapshotStream> OpenAsReplicaAsync(Stream connection, string[] credentials, CancellationToken stop) =>
        OpenAsync(connection, credentials, follows: true, stop);

    /// <summary>Skips to the snapshot's end. Returns the connection, on which the replication stream follows.</summary>
    public RespConnection Detach()
    {
        CopyTo(Null);
        return new(_connection, _buffer.AsMemory(_next.._end));
    }

    private static async Task<SnapshotStream> OpenAsync(Stream stream, string[] credentials, bool follows, CancellationToken stop)
    {
        var connection = new RespConnection(stream) { StallTimeout = s_stallTimeout };
        try
        {
            await IntroduceAsync(connection, credentials, follows, stop);
            var (id, offset) = await RequestAsync(connection, follows, stop);
            return new(connection, await connection.ReadSnapshotHeaderAsync(stop)) { ReplicationId = id, ReplicationOffset = offset };
        }
        catch (EndOfStreamException e)
        {
            throw new IOException(CutShort, e);
        }
    }

    private static async Task IntroduceAsync(RespConnection connection, string[] credentials, bool follows, CancellationToken stop)
    {
        await connection.LogInAsync(credentials, stop);
        await connection.AskAsync(["REPLCONF", "capa", "eof"], stop);
        // Before Redis 7.0, a server does not know this option and also sends later writes, which are ignored.
        if (!follows)
            await connection.TryAskAsync(["REPLCONF", "rdb-only", "1"], stop);
        // Without a version, Valkey 9 writes RDB 11, and aborts at the first value that needs a later format. Redis does not know the option.
        await connection.TryAskAsync(["REPLCONF", "version", "255.255.255"], stop);
    }

    /// <summary>Asks for the snapshot. Returns its position if the replication stream follows.</summary>
    private static async Task<(string Id, long Offset)> RequestAsync(RespConnection connection, bool follows, CancellationToken stop)
    {
        if (!follows)
        {
            await connection.SendAsync(["SYNC"], stop);
            return ("", 0);
        }

        var reply = RespReader.TextOf(await connection.AskAsync(["PSYNC", "?", "-1"], stop));
        return reply.Split(' ') is ["FULLRESYNC", var id, var offset]
            ? (id, long.Parse(offset, CultureInfo.InvariantCulture))
            : throw new RefusedException(reply);
    }

    public override int Read(Span<byte> buffer)
    {
        // Hold back the last bytes until more arrive, because they could be the start of the end marker.
        while (!_ended && _remaining > 0 && _end - _next <= _endMarker.Length)
            Fill();
        var heldBack = _ended ? 0 : _endMarker.Length;
        var available = Math.Min(_end - _next - heldBack, _remaining);
        var count = (int)Math.Min(buffer.Length, available);
        _buffer.AsSpan(_next, count).CopyTo(buffer);
        _next += count;
        _remaining -= count;
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            _connection.Dispose();
        base.Dispose(disposing);
    }

    private void Fill()
    {
        _buffer.AsSpan(_next, _end - _next).CopyTo(_buffer);
        (_next, _end) = (0, _end - _next);
        var count = _connection.Read(_buffer, _end, _buffer.Length - _end);
        if (count == 0)
            throw new IOException(CutShort);
        _end += count;
        LookForEnd();
    }

    private void LookForEnd()
    {
        if (_endMarker.Length > 0 && _buffer.AsSpan(0, _end).EndsWith(_endMarker))
            (_ended, _end) = (true, _end - _endMarker.Length);
    }
}
