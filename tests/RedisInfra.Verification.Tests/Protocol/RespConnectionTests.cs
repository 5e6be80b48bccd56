using System.Net;
using System.Net.Sockets;
using System.Text;
using RedisInfra.Client;

namespace RedisInfra.Verification.Tests;

/// <summary>Logins, timeouts and snapshot headers, against a listener that sends given bytes and then stays silent.</summary>
public sealed class RespConnectionTests : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, port: 0);
    private Socket? _server;

    [Fact]
    public async Task A_refused_login_does_not_repeat_the_password()
    {
        using var connection = new RespConnection(await ConnectAsync("-ERR unknown command 'AUTH', with args beginning with: 'secret'\r\n"));
        var refused = await Assert.ThrowsAsync<RefusedException>(() => connection.LogInAsync(["secret"], CancellationToken.None));
        Assert.Equal("ERR unknown command 'AUTH'", refused.Message);
    }

    [Fact]
    public async Task A_reply_that_stalls_fails()
    {
        using var connection = new RespConnection(await ConnectAsync("$10\r\nhalf")) { StallTimeout = TimeSpan.FromMilliseconds(50) };
        var failure = await Assert.ThrowsAsync<IOException>(() => connection.AskAsync(["GET", "key"], CancellationToken.None));
        Assert.Contains("in time", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cancellation_ends_the_wait_for_a_reply()
    {
        using var connection = new RespConnection(await ConnectAsync(""));
        using var stop = new CancellationTokenSource();
        var asking = connection.AskAsync(["PING"], stop.Token);
        await stop.CancelAsync();
        await Assert.ThrowsAsync<OperationCanceledException>(() => asking);
    }

    [Fact]
    public async Task A_raw_connection_shows_each_reply_with_its_type()
    {
        using var connection = new RawConnection(await ConnectAsync("+OK\r\n:1\r\n-ERR no\r\n$-1\r\n*2\r\n:1\r\n:2\r\n$2\r\nab\r\n"));
        foreach (var expected in (string[])["+OK", ":1", "-ERR no", "$-1", "*2", "$2\nab"])
            Assert.Equal(expected, await connection.AskAsync("ANY"));
    }

    [Fact]
    public async Task The_writes_that_arrive_with_a_snapshot_of_known_length_are_kept()
    {
        var stream = await ConnectAsync("+OK\r\n-ERR no\r\n\n+FULLRESYNC id 7\r\n\n\n$5\r\nREDIS+next\r\n");
        await using var snapshot = await SnapshotStream.OpenAsReplicaAsync(stream, [], CancellationToken.None);
        using var reader = new StreamReader(snapshot);

        Assert.Equal(("id", 7, "REDIS"), (snapshot.ReplicationId, snapshot.ReplicationOffset, await reader.ReadToEndAsync()));
        Assert.Equal("next", snapshot.Detach().Read());
    }

    public void Dispose()
    {
        _server?.Dispose();
        _listener.Dispose();
    }

    private async Task<Stream> ConnectAsync(string replies)
    {
        _listener.Start();
        var port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        var stream = await RawConnectionFactory.OpenAsync("127.0.0.1", port, encryption: null, tunnel: null, CancellationToken.None);
        _server = await _listener.AcceptSocketAsync();
        await _server.SendAsync(Encoding.ASCII.GetBytes(replies));
        return stream;
    }
}
