using System.Diagnostics;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the connection that reaches an isolated node through <c>redis-cli</c>.</summary>
[Runs(Needs.Linux)]
public sealed class IsolatedNodeConnectionTests
{
    [Fact]
    public async Task Output_lines_of_redis_cli_get_their_RESP_type_prefix()
    {
        const string client = """while read -r line; do case $line in SET*) echo OK ;; WAIT*) echo 1 ;; *) printf 'ERR unknown command\n\n' ;; esac; done""";
        using var connection = await IsolatedNodeConnection.OpenAsync(client, authArguments: []);
        Assert.Equal("-ERR unknown command", await connection.AskAsync("NONSENSE"));
        Assert.Equal("+OK", await connection.AskAsync("SET", "key", "value"));
        Assert.Equal(":1", await connection.AskAsync("WAIT", "1", "400"));
    }

    [Fact]
    public async Task A_client_that_exits_causes_an_IOException()
    {
        using var connection = await IsolatedNodeConnection.OpenAsync("read -r line", authArguments: []);
        await Assert.ThrowsAsync<IOException>(() => connection.AskAsync("PING"));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task The_isolated_connection_authenticates_through_redis_cli()
    {
        var directory = Directory.CreateTempSubdirectory("redisinfra-aside-");
        var socket = Path.Combine(directory.FullName, "socket");
        using var server = Process.Start(new ProcessStartInfo("redis-server", ["--port", "0", "--unixsocket", socket, "--save", "", "--dir", directory.FullName])
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
        })!;
        await Eventually.TrueAsync(() => File.Exists(socket));
        var client = $"exec redis-cli -s {socket}";
        foreach (var password in new[] { "plain", "with \"quotes\", \\ and blanks" })
        {
            using (var first = await IsolatedNodeConnection.OpenAsync(client, authArguments: []))
                Assert.Equal("+OK", await first.AskAsync("CONFIG", "SET", "requirepass", password));
            await Assert.ThrowsAsync<IOException>(() => IsolatedNodeConnection.OpenAsync(client, ["another"]));
            using var authenticated = await IsolatedNodeConnection.OpenAsync(client, [password]);
            Assert.Equal("+OK", await authenticated.AskAsync("CONFIG", "SET", "maxmemory", "1"));
            Assert.Equal(":3", await TestWrite.MarkAsync(authenticated, "key", offset: 2, Write.Mark));
            Assert.Equal("+OK", await authenticated.AskAsync("CONFIG", "SET", "requirepass", ""));
        }

        server.Kill();
        await server.WaitForExitAsync();
        directory.Delete(recursive: true);
    }
}
