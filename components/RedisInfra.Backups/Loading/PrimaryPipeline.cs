using System.Buffers;
using System.Buffers.Text;
using System.Globalization;
using System.Text;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Streams commands to one primary, as <c>redis-cli --pipe</c> does. After an exception it must be disposed.</summary>
/// <param name="replicas">How many planned replicas the primary has.</param>
internal sealed class PrimaryPipeline(Stream connection, RunningDeployment deployment, int replicas, TimeProvider time) : IDisposable
{
    private const int BufferSize = 32 * 1024;
    private const int ReplicaWaitMilliseconds = 5000;

    private static readonly TimeSpan s_stallTimeout = TimeSpan.FromSeconds(30);

    private readonly ArrayBufferWriter<byte> _unsent = new();
    private readonly byte[] _received = new byte[BufferSize];
    private readonly RawConnection _betweenBatches = new(connection);
    private int _next;
    private int _end;
    private int _database;
    private int _awaitedReplicas = replicas;

    /// <summary>Sends commands whose replies are not lists. Returns false if <c>MSETNX</c> found one of its keys.</summary>
    /// <exception cref="IOException">The connection failed, or the primary refused a command.</exception>
    public async Task<bool> SendAsync(IReadOnlyList<KeyCommand> commands, CancellationToken stop)
    {
        using var stall = new CancellationTokenSource(s_stallTimeout, time);
        // Closing the connection ends a blocked read or write on any transport.
        await using var onStall = stall.Token.Register(connection.Dispose);
        await using var onStop = stop.Register(connection.Dispose);
        var all = WithSelectAndWait(commands);
        var reading = ReadRepliesAsync(all, stall);
        await Task.WhenAll(reading, WriteAsync(all, stall));
        var (isComplete, written, confirmed) = await reading;
        // A replica that has stopped delays only one batch.
        _awaitedReplicas = await new ReplicaWait(_betweenBatches, deployment, time)
            .WithoutFollowersAsync(written, confirmed, _awaitedReplicas, TimeSpan.FromMilliseconds(ReplicaWaitMilliseconds));
        return isComplete;
    }

    public void Dispose() => _betweenBatches.Dispose();

    private List<KeyCommand> WithSelectAndWait(IReadOnlyList<KeyCommand> commands)
    {
        var all = new List<KeyCommand>(commands.Count + 3);
        foreach (var command in commands)
        {
            if (command.Database != _database)
                all.Add(new(command.Database, "SELECT", Digits.Of(command.Database)));
            _database = command.Database;
            all.Add(command);
        }

        // A load that outran a replica would overflow the replica's output buffer, and cause a full sync.
        all.Add(new(_database, "INFO", [.. "replication"u8]));
        all.Add(new(_database, "WAIT", Digits.Of(_awaitedReplicas), Digits.Of(ReplicaWaitMilliseconds)));
        return all;
    }

    private async Task WriteAsync(List<KeyCommand> commands, CancellationTokenSource stall)
    {
        for (var encoded = 0; encoded < commands.Count;)
        {
            _unsent.ResetWrittenCount();
            while (encoded < commands.Count && _unsent.WrittenCount < BufferSize)
                Encode(commands[encoded++]);
            for (var rest = _unsent.WrittenMemory; !rest.IsEmpty;)
            {
                var part = rest[..Math.Min(rest.Length, 2 * BufferSize)];
                await connection.WriteAsync(part, CancellationToken.None);
                stall.CancelAfter(s_stallTimeout);
                rest = rest[part.Length..];
            }
        }

        await connection.FlushAsync(CancellationToken.None);
    }

    private void Encode(KeyCommand command)
    {
        const int MostFraming = 16;
        var size = (3 * MostFraming) + command.Name.Length + command.Key.Length;
        foreach (var argument in command.Arguments)
            size += MostFraming + argument.Length;

        Span<byte> name = stackalloc byte[command.Name.Length];
        Encoding.ASCII.GetBytes(command.Name, name);
        var output = _unsent.GetSpan(size);
        var length = EncodeHeader(output, '*', 2 + command.Arguments.Length);
        length += EncodeString(output[length..], name);
        length += EncodeString(output[length..], command.Key);
        foreach (var argument in command.Arguments)
            length += EncodeString(output[length..], argument);
        _unsent.Advance(length);
    }

    private static int EncodeHeader(Span<byte> output, char type, int count)
    {
        output[0] = (byte)type;
        Utf8Formatter.TryFormat(count, output[1..], out var digits);
        return EndLine(output, 1 + digits);
    }

    private static int EncodeString(Span<byte> output, ReadOnlySpan<byte> text)
    {
        var header = EncodeHeader(output, '$', text.Length);
        text.CopyTo(output[header..]);
        return EndLine(output, header + text.Length);
    }

    private static int EndLine(Span<byte> output, int length)
    {
        output[length] = (byte)'\r';
        output[length + 1] = (byte)'\n';
        return length + 2;
    }

    // Reads all replies even after an error, so that no command is still on its way when the caller repeats it.
    private async Task<(bool IsComplete, ReplicationInfo Written, int Confirmed)> ReadRepliesAsync(
        List<KeyCommand> commands, CancellationTokenSource stall)
    {
        var isComplete = true;
        var info = new StringBuilder();
        var confirmed = 0;
        string? error = null;
        for (var answered = 0; answered < commands.Count;)
        {
            if (!TryTakeLine(out var line))
            {
                await ReceiveAsync();
                stall.CancelAfter(s_stallTimeout);
                continue;
            }

            if (line is [(byte)'$', not (byte)'-', ..])
                continue; // the text that XADD or INFO returns begins on the next line
            if (commands[answered].Name is "INFO" && line is [not (byte)'-', ..])
            {
                info.AppendLine(Encoding.UTF8.GetString(line));
                continue; // an empty line ends the section
            }

            var name = commands[answered++].Name;
            if (line is [(byte)'-', ..] && !line.StartsWith("-BUSYKEY"u8))
                error ??= Encoding.UTF8.GetString(line[1..]);
            else if (name is WholeKeyCommands.SetAllIfAbsent)
                isComplete &= line.SequenceEqual(":1"u8);
            else if (name is "WAIT")
                confirmed = int.Parse(line[1..], CultureInfo.InvariantCulture);
        }

        return error is null ? (isComplete, ReplicationInfo.Parse(info.ToString()), confirmed) : throw new IOException(error);
    }

    private bool TryTakeLine(out ReadOnlySpan<byte> line)
    {
        var length = _received.AsSpan(_next.._end).IndexOf((byte)'\n');
        line = length > 0 ? _received.AsSpan(_next, length - 1) : default;
        _next += length + 1;
        return length >= 0;
    }

    private async Task ReceiveAsync()
    {
        _received.AsSpan(_next.._end).CopyTo(_received);
        (_next, _end) = (0, _end - _next);
        var count = await connection.ReadAsync(_received.AsMemory(_end), CancellationToken.None);
        _end += count > 0 ? count : throw new IOException("the primary closed the connection");
    }
}
