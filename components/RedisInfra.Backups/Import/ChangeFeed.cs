using System.Globalization;
using System.Text;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Hears from a server which keys are written, by whomever: what Redis 6 and later tell clients that cache (CLIENT TRACKING).</summary>
internal sealed class ChangeFeed : IDisposable
{
    private const string Answer = "PONG";

    private readonly Stream _connection;
    private readonly BufferedStream _told;
    private readonly Lock _noting = new();
    private HashSet<RedisKey> _changed = [];
    private bool _flushed;
    private volatile TaskCompletionSource _answered = new();
    private Exception? _end;

    private ChangeFeed(Stream connection) => (_connection, _told) = (connection, new(connection));

    /// <exception cref="RefusedException">The server doesn't tell, with its words.</exception>
    public static async Task<ChangeFeed> OpenAsync(Stream connection, string[] credentials, CancellationToken stop)
    {
        var feed = new ChangeFeed(connection);
        await using var interruption = stop.Register(feed.Dispose);
        await Task.Run(() => feed.Begin(credentials), CancellationToken.None);
        _ = Task.Factory.StartNew(feed.Listen, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        return feed;
    }

    /// <summary>Returns the keys that changed since the last call, and whether a database was flushed.</summary>
    /// <exception cref="IOException">The connection was lost, so changes may be missing.</exception>
    public (IReadOnlyCollection<RedisKey> Keys, bool Flushed) Take()
    {
        lock (_noting)
        {
            if (_end is not null)
                throw new IOException($"stopped reporting changed keys: {_end.Message}", _end);
            var changes = (_changed, _flushed);
            (_changed, _flushed) = ([], false);
            return changes;
        }
    }

    /// <summary>Whether the server answers in time, and with no refusal: only then does it say nothing because nothing is written.</summary>
    public async Task<bool> AnswersAsync(TimeSpan patience, TimeProvider time, CancellationToken stop)
    {
        var answered = _answered = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await _connection.WriteAsync(RawConnection.Encode(["PING"]), stop);
        return await Task.WhenAny(answered.Task, Task.Delay(patience, time, stop)) == answered.Task;
    }

    public void Dispose() => _told.Dispose();

    private void Begin(string[] credentials)
    {
        if (credentials.Length > 0)
            Ask(["AUTH", .. credentials]);
        Ask("HELLO", "3");
        Ask("CLIENT", "TRACKING", "ON", "BCAST");
    }

    private void Listen()
    {
        try
        {
            while (true)
            {
                var heard = Read();
                if (heard is Answer)
                    _answered.TrySetResult();
                if (heard is not object?[] { Length: 2 } told)
                    continue;
                lock (_noting)
                {
                    if (told[1] is object?[] keys)
                        _changed.UnionWith(keys.OfType<byte[]>().Select(key => (RedisKey)key));
                    else
                        _flushed = true;
                }
            }
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            lock (_noting)
                _end = e;
        }
    }

    private void Ask(params string[] words)
    {
        _connection.Write(RawConnection.Encode(words));
        if (Read() is RefusedException refused)
            throw refused;
    }

    /// <summary>A value of the protocol's third version, as far as it comes here.</summary>
    private object? Read()
    {
        var line = Line();
        return line[0] switch
        {
            '-' => new RefusedException(line[1..]),
            '$' => Bytes(Number(line)),
            '*' or '~' or '>' => Several(Number(line)),
            '%' => Several(2 * Number(line)),
            '_' => null,
            _ => line[1..],
        };
    }

    private static int Number(string line) => int.Parse(line.AsSpan(1), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture);

    private object?[] Several(int count)
    {
        var values = new object?[count];
        for (var i = 0; i < count; i++)
            values[i] = Read();
        return values;
    }

    private byte[] Bytes(int count)
    {
        var bytes = new byte[count + 2];
        _told.ReadExactly(bytes);
        return bytes[..count];
    }

    private string Line()
    {
        var line = new StringBuilder();
        int next;
        while ((next = _told.ReadByte()) != '\n')
        {
            if (next < 0)
                throw new IOException("the connection was closed");
            line.Append((char)next);
        }

        return line.ToString(0, line.Length - 1);
    }
}
