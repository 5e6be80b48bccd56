using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A restart keeps transactions with commands that the user <c>default</c> may not run. <c>SafetyTests</c> has that for a whole deployment.</summary>
public sealed class AofReplayTests
{
    [Fact, Runs(Needs.Redis)]
    public async Task A_command_that_was_disabled_later_is_replayed_and_stays_disabled()
    {
        using var lab = await Lab.Standalone().Up();
        var node = lab.First;
        Assert.Equal("2", node.Ask("EVAL", "redis.call('hset', 'h', 'a', 1) return redis.call('hincrby', 'h', 'a', 1)", "0"));
        Assert.Equal(0, (await node.Run("stop")).ExitCode);
        var users = await File.ReadAllTextAsync(Path.Combine(node.Home, "secrets/users.acl"));
        HomeWriter.Write(node, "secrets/users.acl", users.Replace("-@dangerous", "-@dangerous -hincrby", StringComparison.Ordinal));

        node.Start();

        await Eventually.Equal("0", () => node.Info("loading"), story: lab.Logs);
        Assert.Equal("2", node.Ask("HGET", "h", "a"));
        using var application = node.Connect("default");
        Assert.StartsWith("-NOPERM", application.Send("HINCRBY", "h", "a", "1"), StringComparison.Ordinal);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_server_does_not_start_if_the_rewrite_fails() => Assert.Equal("refused", await Functions.RunInWorld("sh", RecordedReplies.DefaultServer, "files.sh", """
        new_aof; lines "dir $DATA_DIR" 'appendonly yes' >redis.conf
        # The server cannot create its next increment.
        mkdir $AOF.2.incr.aof
        AUTH=yes SERVER=redis-server CLI=redis-cli
        replays_as_default_user() { :; }
        aof_has_denied_commands() { :; }
        (protect_aof_transactions) 2>/dev/null || echo refused
        rmdir $AOF.2.incr.aof
        protect_aof_transactions 2>/dev/null
        """));
}
