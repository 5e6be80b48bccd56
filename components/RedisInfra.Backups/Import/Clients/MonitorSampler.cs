using System.Buffers;
using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>
/// Samples a server's commands with <c>MONITOR</c>, which costs the server time for each byte that it prints. The sampler therefore
/// disconnects after a short burst, and pauses in proportion to the bytes that it got. It sees nearly all commands of a quiet server.
/// </summary>
internal sealed class MonitorSampler(ImportSource source, NodeAddress address, TimeProvider time)
{
    private const int BurstBytes = 128 * 1024;
    private const double BytesPerSecond = 256 * 1024;

    /// <summary>The most bytes that are read in one burst, including those that the server printed before it got our <c>QUIT</c>.</summary>
    private const int MaxBytes = 4 * 1024 * 1024;

    private static readonly TimeSpan s_longestBurst = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);

    /// <summary>How long commands are sampled. An idle BullMQ worker sends a command every five seconds.</summary>
    public static TimeSpan Window { get; } = TimeSpan.FromSeconds(10);

    /// <summary>Replaces <see cref="Window"/> for a server so busy that the pauses take most of it.</summary>
    private static TimeSpan LongWindow { get; } = TimeSpan.FromSeconds(30);

    /// <summary>Whether a burst was cut short, so that it says little about what the server does in a few seconds.</summary>
    public bool IsBusy { get; private set; }

    /// <summary>The lines that were too long, or had an unknown form.</summary>
    public int UnreadLines { get; private set; }

    /// <param name="onBurst">Gets the consecutive commands of one burst, and returns whether to go on.</param>
    /// <exception cref="IOException">The server refused, or did not answer.</exception>
    public async Task RunAsync(Func<List<MonitoredCommand>, bool> onBurst, CancellationToken stop)
    {
        using var window = new CancellationTokenSource(Window, time);
        using var longWindow = new CancellationTokenSource(LongWindow, time);
        var paused = TimeSpan.Zero;
        CancellationToken End() => paused > Window / 2 ? longWindow.Token : window.Token;

        do
        {
            var text = await ReadBurstAsync(End(), stop);
            IsBusy |= text.Length >= BurstBytes;
            if (!onBurst(Parse(text.Span)))
                return;
            var pause = TimeSpan.FromSeconds(text.Length / BytesPerSecond);
            paused += pause;
            await WaitAsync(Task.Delay(pause, time, stop), End());
            stop.ThrowIfCancellationRequested();
        }
        while (!End().IsCancellationRequested);
    }

    private static async Task WaitAsync(Task task, CancellationToken end) =>
        await task.WaitAsync(end).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    // The text is parsed later, because replies that wait for a slow reader count towards the server's maxmemory.
    private static async Task ReadToEndAsync(Stream stream, ArrayBufferWriter<byte> text, TaskCompletionSource hasEnough)
    {
        while (text.WrittenCount < MaxBytes && await stream.ReadAsync(text.GetMemory(BurstBytes), CancellationToken.None) is > 0 and var count)
        {
            text.Advance(count);
            if (text.WrittenCount >= BurstBytes)
                hasEnough.TrySetResult();
        }
    }

    private List<MonitoredCommand> Parse(ReadOnlySpan<byte> text)
    {
        List<MonitoredCommand> commands = [];
        // The last line is empty, unless the burst was cut off.
        var whole = text[..(text.LastIndexOf((byte)'\n') + 1)];
        if (whole.Length < text.Length)
            UnreadLines++;
        foreach (var range in whole.Split("\r\n"u8))
        {
            if (MonitoredCommand.Parse(whole[range]) is { } command)
                commands.Add(command);
            else if (whole[range] is not ([] or [(byte)'+', (byte)'O', (byte)'K']))
                UnreadLines++;
        }

        return commands;
    }

    private async Task<ReadOnlyMemory<byte>> ReadBurstAsync(CancellationToken end, CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(s_longestBurst + s_timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stop);
        try
        {
            using var connection = new RespConnection(await source.DialAsync(address, either.Token));
            await using var closing = either.Token.Register(connection.Dispose);
            await connection.LogInAsync(source.Credentials, either.Token);
            await connection.AskAsync(["MONITOR"], either.Token);
            var (stream, received) = connection.Detach();
            var text = new ArrayBufferWriter<byte>();
            text.Write(received.Span);
            var hasEnough = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            var reading = ReadToEndAsync(stream, text, hasEnough);
            await WaitAsync(Task.WhenAny(reading, hasEnough.Task, Task.Delay(s_longestBurst, time, stop)), end);
            if (reading.IsCompleted && !hasEnough.Task.IsCompleted)
                throw new IOException("the connection was closed");
            // After QUIT, the server sends all that it has printed. So the pause also pays for the bytes in transit.
            await connection.SendAsync(["QUIT"], either.Token);
            await reading;
            return text.WrittenMemory;
        }
        catch (Exception e) when (RedisFailure.IsLinkFailure(e))
        {
            stop.ThrowIfCancellationRequested();
            throw new IOException(timeout.IsCancellationRequested ? "the server did not answer in time" : RedisFailure.ReasonOf(e), e);
        }
    }
}
