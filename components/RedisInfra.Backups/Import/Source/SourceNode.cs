using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Sends repeatable commands to one server or sentinel of a source, whatever its role. Calls must not overlap.</summary>
internal sealed class SourceNode(ImportSource source, NodeAddress address, string[] credentials, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);

    private RespConnection? _connection;
    private bool _isLoggedIn;
    private Task _retry = Task.CompletedTask;
    private volatile bool _isDisposed;

    public NodeAddress Address => address;

    /// <summary>Why the last <see cref="TryAskAsync"/> got no answer, or null.</summary>
    public string? Failure { get; private set; }

    /// <exception cref="IOException">The node refused, or did not answer.</exception>
    public async Task<object?> AskAsync(params string[] words)
    {
        while (true)
        {
            var wasConnected = _isLoggedIn;
            try
            {
                if (!wasConnected)
                    await ConnectAsync();
                return await _connection!.AskAsync(words, CancellationToken.None);
            }
            catch (Exception e) when (RedisFailure.IsLinkFailure(e) && e is not RefusedException)
            {
                Disconnect();
                // Sentinels and idle timeouts close the connections of a healthy node.
                if (!wasConnected)
                    throw new IOException($"{address}: {RedisFailure.ReasonOf(e)}", e);
            }
            finally
            {
                if (_isDisposed || !_isLoggedIn)
                    Disconnect();
            }
        }
    }

    /// <summary>Returns null without an answer. A node that has failed is retried in the background, so it delays only one call.</summary>
    public async Task<object?> TryAskAsync(params string[] words)
    {
        if (Failure is null)
            return await AskAndNoteAsync(words);
        if (_retry.IsCompleted)
            _retry = AskAndNoteAsync(words);
        return null;
    }

    public async Task<InfoReply?> TryReadReplicationAsync() =>
        await TryAskAsync("INFO", "replication") is { } reply ? InfoReply.Parse(RespReader.TextOf(reply)) : null;

    public void Dispose()
    {
        _isDisposed = true;
        Disconnect();
    }

    private async Task<object?> AskAndNoteAsync(string[] words)
    {
        try
        {
            var reply = await AskAsync(words);
            Failure = null;
            return reply;
        }
        catch (IOException e)
        {
            Failure = e.Message;
            return null;
        }
    }

    private async Task ConnectAsync()
    {
        using var timeout = new CancellationTokenSource(s_timeout, time);
        _connection = new(await source.DialAsync(address, timeout.Token)) { StallTimeout = s_timeout };
        try
        {
            await _connection.LogInAsync(credentials, CancellationToken.None);
        }
        catch (RefusedException e) when (e.Message.Contains("without any password configured", StringComparison.Ordinal))
        {
            // A connection string has one password for data nodes and sentinels, even if the sentinels need none.
        }

        _isLoggedIn = true;
    }

    private void Disconnect()
    {
        _isLoggedIn = false;
        _connection?.Dispose();
    }
}
