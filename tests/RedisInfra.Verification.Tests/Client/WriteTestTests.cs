using RedisInfra.Client;
using StackExchange.Redis;

namespace RedisInfra.Verification.Tests;

/// <summary>How the health check's test write treats a user that may not run it.</summary>
[Runs(InParallel = true)]
public sealed class WriteTestTests
{
    private readonly JumpingTime _time = new();

    [Theory, Runs(Needs.Redis)]
    [InlineData("~other:* +@all", null)]
    [InlineData("~other:* +@all -eval", null)]
    [InlineData("~* +@all -set", "shop:")]
    public async Task A_denied_command_is_repeated_only_after_an_interval(string rules, string? keyPrefix)
    {
        await using var server = await PlainServer.StartAsync($"user shop on >word &* {rules}");
        await using var redis = await ConnectAsync(server);
        var writes = new WriteTest(keyPrefix, _time);
        Assert.NotNull(await writes.RunAsync(redis, "shop"));

        await server.AskAsync("ACL LOG RESET");
        Assert.NotNull(await writes.RunAsync(redis, "shop"));
        Assert.Equal("", await server.AskAsync("ACL LOG"));

        await server.AskAsync("ACL SETUSER shop allkeys +@all");
        _time.Advance(WriteTest.DenialInterval);
        Assert.Null(await writes.RunAsync(redis, "shop"));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_full_server_does_not_fail_a_user_that_only_reads()
    {
        await using var server = await PlainServer.StartAsync("user shop on >word ~shop:* &* +@all -@write");
        await using var redis = await ConnectAsync(server);
        await server.AskAsync("CONFIG SET maxmemory 1");

        Assert.NotNull(await new WriteTest(keyPrefix: null, _time).RunAsync(redis, "shop"));
    }

    private static Task<ConnectionMultiplexer> ConnectAsync(PlainServer server) =>
        ConnectionMultiplexer.ConnectAsync(ConnectionStrings.WithLongTimeouts($"{server.Address},user=shop,password=word"));
}
