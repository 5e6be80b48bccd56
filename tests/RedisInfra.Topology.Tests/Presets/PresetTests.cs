namespace RedisInfra.Topology.Tests;

/// <summary>Tests what presets, grants and patterns allow on a real server.</summary>
public sealed class PresetTests
{
    [Theory, Runs(Needs.Redis)]
    [InlineData("own:*", "queue", "INCR own:id, SET own:lock x, HSET own:1 a b, SADD own:stalled 1", "SET other x, HGETALL own:1, SMEMBERS own:stalled")]
    [InlineData("own:*", "bullmq", "HGETALL own:1", "SET other x, SCAN 0, CLIENT LIST")]
    [InlineData("own:*", "rq", "CLIENT LIST, GET own:1", "CLIENT KILL ID 1, KEYS *")]
    [InlineData("*", "readwrite +@all", "TIME", "FLUSHDB, FLUSHALL, KEYS *, SWAPDB 0 1, CLIENT LIST")]
    [InlineData("allkeys", "readwrite +flushdb +keys", "FLUSHDB, KEYS *", "FLUSHALL")]
    [InlineData("own:*", "readwrite +restore", "RESTORE own:1 0 x", "RESTORE other 0 x")]
    [InlineData("*", "readwrite -@scripting -@pubsub", "SET a 1", "EVAL x 0, SCRIPT LOAD x, PUBLISH a b")]
    [InlineData("*", "-@all queue", "EVAL x 0, LPOP a", "GET a")]
    [InlineData("~shop:* %R~price:* %w~log:* %RW~cart:*", "readwrite", "SET shop:1 x, GET price:1, SET log:1 x, GETDEL cart:1", "SET price:1 x, GET log:1, GET ~shop:1")]
    [InlineData("~~odd:* ~&odd:*", "readwrite", "GET ~odd:1, GET &odd:1", "GET odd:1")]
    [InlineData("* shop:* %R~price:*", "readwrite", "SET price:1 x", "FLUSHDB")]
    public async Task A_user_can_do_what_its_settings_say_and_no_more(string keys, string commands, string allowed, string denied)
    {
        var user = new UserSettings { Keys = [.. keys.Split(' ')], Channels = ["allchannels", "&news"], Commands = [.. commands.Split(' ')] };
        Assert.Empty(UserRules.Validate(new() { Users = new AuthSettings().Users.Entries.Add("app", user) }));
        using var server = await PresetServer.StartAsync(user);

        foreach (var call in allowed.Split(", "))
            Assert.True(await server.AllowsAsync(call), call);
        foreach (var call in denied.Split(", "))
            Assert.Contains("no permissions", await server.SendAsync($"ACL DRYRUN app {call}"), StringComparison.Ordinal);
    }
}
