using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A rollout and a switchover wait until the replica's AOF would survive a crash.</summary>
public sealed class DurableSwitchoverTests
{
    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("manual")]
    [ThoroughData("sentinel")]
    [ThoroughData("cluster")]
    public async Task After_a_full_sync_a_replica_is_neither_ready_nor_promoted_until_it_has_its_AOF(string failover)
    {
        using var lab = await Lab.Small(failover).Up();
        var primary = lab.Primary();
        var replica = lab.FirstShard.First(node => node != primary);
        lab.Write(100);
        await ResynchronizeWithSlowRewrite(primary, replica);

        await Eventually.TrueAsync(async () => MessageAssert.Has("[not-durable]", (await replica.Run("ready")).Output));
        var stop = primary.RunFunctions($"stop 2>>'{primary.LogFile}.stop'");
        string ReadLog() => File.Exists($"{primary.LogFile}.stop") ? File.ReadAllText($"{primary.LogFile}.stop") : "";
        await Eventually.Equal(true, () => ReadLog().Contains("[awaiting-candidate]", StringComparison.Ordinal), story: ReadLog);
        Assert.Equal("slave", replica.Role);

        // Only a new rewrite runs without the delay.
        Assert.Equal("OK", replica.Ask("CONFIG", "SET", "rdb-key-save-delay", "0", "appendonly", "no"));
        Assert.Equal("OK", replica.Ask("CONFIG", "SET", "appendonly", "yes"));
        await stop;

        Assert.Equal(("master", "0"), (replica.Role, replica.Info("aof_rewrite_in_progress")));
    }

    private static async Task ResynchronizeWithSlowRewrite(Node primary, Node replica)
    {
        Assert.Equal("OK", replica.Ask("CONFIG", "SET", "rdb-key-save-delay", "10000000"));
        Assert.Equal("OK", primary.Ask("CONFIG", "SET", "repl-backlog-size", "16384"));
        await Eventually.Equal("OK", () => primary.Ask("SET", "{b}overflow", ""));
        using var connection = primary.Connect();
        connection.Send("MULTI");
        connection.Send("CLIENT", "KILL", "TYPE", "replica");
        foreach (var _ in Enumerable.Range(0, 20))
            connection.Send("SET", "{b}overflow", new string('x', 10_000));
        connection.Send("EXEC");
        await Eventually.Equal(("up", "1"), () => (replica.Info("master_link_status"), replica.Info("aof_rewrite_in_progress")));
    }
}
