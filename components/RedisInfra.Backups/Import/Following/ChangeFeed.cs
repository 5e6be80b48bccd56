using RedisInfra.Client;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Collects the keys that change on a server, using the invalidation messages of <c>CLIENT TRACKING</c> (Redis 6 and later).</summary>
internal sealed class ChangeFeed : IDisposable
{
    private const string Pong = "PONG";

    private readonly RespConnection _connection;
    private readonly Lock _changesLock = new();
    private HashSet<RedisKey> _changed = [];
    private bool _flushed;
    private volatile TaskCompletionSource _answered = new();
    private Exception? _failure;

    private ChangeFeed(Stream connection) => _connection = new(connection);

    /// <exception cref="RefusedException">The server refused the login or client tracking. The message is the server's error.</exception>
    public static async Task<ChangeFeed> OpenAsync(Stream connection, string[] credentials, CancellationToken stop)
    {
        var feed = new ChangeFeed(connection);
        await feed.EnableTrackingAsync(credentials, stop);
        _ = Task.Factory.StartNew(feed.Listen, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        return feed;
    }

    /// <summary>Returns the keys that changed since the last call, and whether a database was flushed.</summary>
    /// <exception cref="IOException">The connection was lost, so changes may be missing.</exception>
    public (IReadOnlyCollection<RedisKey> Keys, bool Flushed) Take()
    {
        lock (_changesLock)
        {
            if (_failure is not null)
                throw new IOException($"stopped reporting changed keys: {_failure.Message}", _failure);
            var changes = (_changed, _flushed);
            (_changed, _flushed) = ([], false);
            return changes;
        }
    }

    /// <summary>Returns the keys that have not been taken, even if the connection was lost.</summary>
    public RedisKey[] Peek()
    {
        lock (_changesLock)
            return [.. _changed];
    }

    /// <summary>Returns whether the server answers a PING in time. If it does not, the absence of changes does not prove that writes have stopped.</summary>
    public async Task<bool> AnswersAsync(TimeSpan timeout, TimeProvider time, CancellationToken stop)
    {
        var answered = _answered = new(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_changesLock)
        {
            if (_failure is not null)
                return false;
        }

        await _connection.SendAsync(["PING"], stop);
        return await Task.WhenAny(answered.Task, Task.Delay(timeout, time, stop)) == answered.Task;
    }

    public void Dispose() => _connection.Dispose();

    private async Task EnableTrackingAsync(string[] credentials, CancellationToken stop)
    {
        await _connection.LogInAsync(credentials, stop);
        await _connection.AskAsync(["HELLO", "3"], stop);
        await _connection.AskAsync(["CLIENT", "TRACKING", "ON", "BCAST"], stop);
    }

    private void Listen()
    {
        try
        {
            while (true)
            {
                var reply = _connection.Read();
                if (reply is Pong)
                    _answered.TrySetResult();
                if (reply is not object?[] { Length: 2 } invalidation)
                    continue;
                lock (_changesLock)
                {
                    if (invalidation[1] is object?[] keys)
                        _changed.UnionWith(keys.OfType<byte[]>().Select(key => (RedisKey)key));
                    else
                        _flushed = true;
                }
            }
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            lock (_changesLock)
                _failure = e;
            _answered.TrySetResult(); // Take reports the failure
        }
    }
}
