using System.Net;
using System.Net.Sockets;
using System.Text;
using RedisInfra.Client;
using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>What a cut-over sends to a source's node. A stub stands in for versions and states that the installed server cannot have.</summary>
public sealed class SourceFenceTests : IDisposable
{
    private const string Replicas = "min-replicas-to-write";

    private readonly TcpListener _listener = new(IPAddress.Loopback, port: 0);
    private readonly Dictionary<string, string> _configuration = new(StringComparer.Ordinal) { [Replicas] = "1", ["min-replicas-max-lag"] = "10" };
    private readonly List<string> _commands = [];
    private readonly ImportSource _source;
    private string _version = "6.2.7";

    public SourceFenceTests()
    {
        _listener.Start();
        _source = new() { Address = new NodeAddress("127.0.0.1", ((IPEndPoint)_listener.LocalEndpoint).Port) };
        _ = AcceptAsync();
    }

    [Theory]
    [InlineData("6.0.20")]
    [InlineData("6.2.6")]
    public async Task A_version_whose_scripts_would_go_on_writing_is_refused_untouched(string version)
    {
        _version = version;
        var fence = new SourceFence(_source, warn: null, TimeProvider.System);

        var refused = await Assert.ThrowsAsync<BackupException>(() => fence.PrepareAsync([_source.Address]));
        await fence.ReleaseAsync();

        MessageAssert.Contains($"{version} ... 6.2.7 ... --follow ... [cut-over-refused]", refused.Message);
        Assert.Equal(["INFO"], _commands);
    }

    [Fact]
    public async Task A_later_attempt_restores_the_value_from_before_the_first()
    {
        var fence = new SourceFence(_source, warn: null, TimeProvider.System);
        async Task AttemptAsync()
        {
            await fence.PrepareAsync([_source.Address]);
            MessageAssert.Contains($"CONFIG SET {Replicas} 1", fence.Undo);
            await fence.RejectWritesAsync();
            await fence.ReleaseAsync();
        }

        await AttemptAsync();
        _configuration[Replicas] = "1000000"; // as after a restart with a configuration that was saved during the attempt
        await AttemptAsync();

        Assert.Equal("1", _configuration[Replicas]);
    }

    public void Dispose() => _listener.Dispose();

    private static string Bulk(string text) => $"${text.Length}\r\n{text}\r\n";

    // Disposing the listener ends this with an exception.
    private async Task AcceptAsync()
    {
        while (true)
        {
            var client = await _listener.AcceptSocketAsync();
            _ = Task.Factory.StartNew(() => Serve(client), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
    }

    // The client's disconnection ends this with an exception.
    private void Serve(Socket client)
    {
        using var connection = new NetworkStream(client, ownsSocket: true);
        var reader = new RespConnection(connection);
        while (reader.Read() is object?[] words)
            connection.Write(Encoding.ASCII.GetBytes(Answer(Array.ConvertAll(words, RespReader.TextOf))));
    }

    private string Answer(string[] words)
    {
        _commands.Add(words[0]);
        if (words is ["CONFIG", "SET", var changed, var value])
            _configuration[changed] = value;
        return words switch
        {
            ["INFO", _] => Bulk($"redis_version:{_version}\r\nrole:master\r\n"),
            ["CONFIG", "GET", var name] => $"*2\r\n{Bulk(name)}{Bulk(_configuration[name])}",
            _ => "+OK\r\n",
        };
    }
}
