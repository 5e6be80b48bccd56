using System.Text;

namespace RedisInfra.Client;

/// <summary>
/// Speaks RESP on one stream, with the values of <see cref="RespReader"/>. It neither retries nor follows redirections. Calls that read must
/// not overlap. A cancellation or a stall closes the stream, because that ends a blocked read or write on any transport.
/// </summary>
/// <param name="received">Bytes that were already read from the stream.</param>
internal sealed class RespConnection(Stream stream, ReadOnlyMemory<byte> received = default) : IDisposable
{
    /// <summary>The most bytes that are read at once.</summary>
    public const int MaxBufferBytes = 256 * 1024;

    private const int FirstBufferBytes = 4 * 1024;
    private const int BatchBytes = 32 * 1024;

    private readonly RespReader _reader = new();
    private readonly RespWriter _writer = new();
    private byte[] _buffer = new byte[FirstBufferBytes];
    private ReadOnlyMemory<byte> _unread = received;

    /// <summary>How long a call may neither send nor receive a byte. It then throws an <see cref="IOException"/>.</summary>
    public TimeSpan StallTimeout
    {
        get;
        set
        {
            field = value;
            stream.ReadTimeout = (int)value.TotalMilliseconds; // for the blocking reads
        }
    } = Timeout.InfiniteTimeSpan;

    /// <inheritdoc cref="RespReader.Type"/>
    public char ReplyType => _reader.Type;

    /// <inheritdoc cref="RespReader.Divert"/>
    public Func<long, IBulkSink?>? Divert
    {
        get => _reader.Divert;
        set => _reader.Divert = value;
    }

    /// <param name="credentials">The arguments to <c>AUTH</c>. Empty if auth is off.</param>
    /// <exception cref="RefusedException">The server refused the login.</exception>
    public async Task LogInAsync(string[] credentials, CancellationToken stop)
    {
        // The error for an unknown command quotes its arguments, which would show the password.
        if (credentials.Length > 0 && await TryAskAsync(["AUTH", .. credentials], stop) is RefusedException refused)
            throw new RefusedException(refused.Message.Split(", with args")[0]);
    }

    /// <summary>Sends a command, and returns its reply.</summary>
    /// <exception cref="RefusedException">The reply is an error.</exception>
    public async Task<object?> AskAsync(IReadOnlyList<object> command, CancellationToken stop)
    {
        var reply = await TryAskAsync(command, stop);
        return reply is RefusedException refused ? throw refused : reply;
    }

    /// <summary>Sends a command, and returns its reply, which may be an error.</summary>
    public async Task<object?> TryAskAsync(IReadOnlyList<object> command, CancellationToken stop) =>
        (await AskAllAsync([command], stop))[0];

    /// <summary>Sends commands without waiting for each reply. Returns all replies, including errors.</summary>
    public Task<object?[]> AskAllAsync(IReadOnlyList<IReadOnlyList<object>> commands, CancellationToken stop) =>
        AskAllAsync(commands, (command, writer) => writer.WriteCommand(command), stop);

    /// <param name="encode">Writes exactly one command.</param>
    public Task<object?[]> AskAllAsync<T>(IReadOnlyList<T> commands, Action<T, RespWriter> encode, CancellationToken stop)
    {
        async Task<object?[]> ExchangeAsync(CancellationTokenSource stall)
        {
            var reading = ReadRepliesAsync(commands.Count, stall);
            await Task.WhenAll(reading, WriteCommandsAsync(commands, encode, stall));
            return await reading;
        }

        return WatchAsync(ExchangeAsync, stop);
    }

    /// <summary>Sends a command, and reads nothing. Another thread may be reading.</summary>
    public async Task SendAsync(IReadOnlyList<object> command, CancellationToken stop)
    {
        _writer.Clear();
        _writer.WriteCommand(command);
        await stream.WriteAsync(_writer.Written, stop);
    }

    /// <summary>Reads the header of a snapshot, for a caller that then reads its bytes. They are no value, because no line end follows them.</summary>
    /// <returns>The snapshot's length, or else the marker that follows its last byte.</returns>
    /// <exception cref="RefusedException">The server sent an error instead.</exception>
    public Task<(long Length, byte[] EndMarker)> ReadSnapshotHeaderAsync(CancellationToken stop)
    {
        async Task<(long, byte[])> ReadAsync(CancellationTokenSource stall)
        {
            var parser = new RespParser();
            (long, byte[])? header;
            while ((header = TakeSnapshotHeader(parser)) is null)
                await ReceiveAsync(stall);
            return header.Value;
        }

        return WatchAsync(ReadAsync, stop);
    }

    /// <summary>Blocks until the next value has arrived.</summary>
    public object? Read()
    {
        object? value;
        while (!TryTakeValue(out value))
            _unread = ReadBytes();
        return value;
    }

    /// <summary>Blocks until more bytes have arrived, and returns them unparsed. They are valid until the next read.</summary>
    /// <exception cref="EndOfStreamException">The server has closed the connection.</exception>
    public ReadOnlyMemory<byte> ReadBytes()
    {
        if (_unread.IsEmpty)
            Accept(stream.Read(_buffer));
        var bytes = _unread;
        _unread = default;
        return bytes;
    }

    /// <summary>Hands over the stream, with the bytes that have arrived after the last reply.</summary>
    public (Stream Stream, ReadOnlyMemory<byte> Received) Detach() => (stream, _unread);

    public void Dispose() => stream.Dispose();

    private async Task<T> WatchAsync<T>(Func<CancellationTokenSource, Task<T>> exchange, CancellationToken stop)
    {
        using var stall = new CancellationTokenSource(StallTimeout);
        await using var onStall = stall.Token.Register(Dispose);
        await using var onStop = stop.Register(Dispose);
        try
        {
            return await exchange(stall);
        }
        catch (Exception e) when (stop.IsCancellationRequested || stall.IsCancellationRequested)
        {
            stop.ThrowIfCancellationRequested();
            throw new IOException("the server did not answer in time", e);
        }
    }

    private async Task WriteCommandsAsync<T>(IReadOnlyList<T> commands, Action<T, RespWriter> encode, CancellationTokenSource stall)
    {
        for (var encoded = 0; encoded < commands.Count;)
        {
            _writer.Clear();
            while (encoded < commands.Count && _writer.Written.Length < BatchBytes)
                encode(commands[encoded++], _writer);
            // A large value is sent in parts, so that a slow link does not look like a stall.
            for (var rest = _writer.Written; !rest.IsEmpty;)
            {
                var part = rest[..Math.Min(rest.Length, 2 * BatchBytes)];
                await stream.WriteAsync(part, CancellationToken.None);
                stall.CancelAfter(StallTimeout);
                rest = rest[part.Length..];
            }
        }

        await stream.FlushAsync(CancellationToken.None);
    }

    private async Task<object?[]> ReadRepliesAsync(int count, CancellationTokenSource stall)
    {
        var replies = new object?[count];
        for (var i = 0; i < count; i++)
        {
            while (!TryTakeValue(out replies[i]))
                await ReceiveAsync(stall);
        }

        return replies;
    }

    private bool TryTakeValue(out object? value)
    {
        var rest = _unread.Span;
        var isComplete = _reader.TryRead(ref rest, out value);
        _unread = _unread[^rest.Length..];
        return isComplete;
    }

    private (long, byte[])? TakeSnapshotHeader(RespParser parser)
    {
        var rest = _unread.Span;
        RespToken token;
        bool hasToken;
        do
            hasToken = parser.TryRead(ref rest, out token);
        while (hasToken && token.Kind == RespTokenKind.Keepalive);
        _unread = _unread[^rest.Length..];
        if (!hasToken)
            return null;
        if (token.Kind != RespTokenKind.BulkHeader)
            throw new RefusedException(Encoding.UTF8.GetString(token.Bytes));
        return (token.Length, token.Length == RespToken.UnknownLength ? token.Bytes["EOF:".Length..].ToArray() : []);
    }

    private async Task ReceiveAsync(CancellationTokenSource stall)
    {
        Accept(await stream.ReadAsync(_buffer, CancellationToken.None));
        stall.CancelAfter(StallTimeout);
    }

    private void Accept(int count)
    {
        _unread = count > 0 ? _buffer.AsMemory(0, count) : throw new EndOfStreamException("the connection was closed");
        // Most connections carry only short replies, so the buffer grows only when a read fills it.
        if (count == _buffer.Length && count < MaxBufferBytes)
            _buffer = new byte[2 * count];
    }
}
