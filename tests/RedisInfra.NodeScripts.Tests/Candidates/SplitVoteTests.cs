using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A Sentinel election that promotes no replica.</summary>
public sealed class SplitVoteTests
{
    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Two_sentinels_that_voted_for_themselves_elect_a_leader_without_waiting_for_the_failover_timeout()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        var voters = lab.Sentinels[..2];
        // Force a split vote: each of the two sentinels decides alone that the primary is down, and cannot hear the other until it has voted.
        foreach (var sentinel in voters)
        {
            Assert.Equal("OK", sentinel.Ask("SENTINEL", "SET", "mymaster", "quorum", "1", "failover-timeout", "600000"));
            Assert.Equal("OK", sentinel.Ask("SENTINEL", "DEBUG", "publish-period", "600000", "election-timeout", "600000"));
            Assert.Equal("OK", sentinel.Ask("ACL", "SETUSER", "replication", "-sentinel"));
        }

        lab.Sentinels[2].Kill();
        lab.First.Kill();
        await Eventually.Equal(true, () => voters.TrueForAll(s => s.HasLogged("+vote-for-leader")), story: lab.Logs);
        foreach (var sentinel in voters)
        {
            sentinel.Ask("ACL", "SETUSER", "replication", "+sentinel");
            sentinel.Ask("SENTINEL", "DEBUG", "publish-period", "2000");
        }

        await Eventually.Equal("master", () => lab.Nodes[1].Role, story: lab.Logs);
        Assert.Single(voters, s => s.HasLogged("[split-vote]"));
        await Eventually.Equal(true, () => voters.TrueForAll(s => s.Ask("SENTINEL", "MASTER", "mymaster")!.Contains("failover-timeout\n600000", StringComparison.Ordinal)));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task An_election_that_found_no_eligible_replica_does_not_delay_the_next_failover()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        var replica = lab.Nodes[1];
        await replica.EndLoops();
        Assert.Equal("OK", replica.Ask("CONFIG", "SET", "replica-priority", "0"));
        foreach (var sentinel in lab.Sentinels)
        {
            Assert.Equal("OK", sentinel.Ask("SENTINEL", "SET", "mymaster", "failover-timeout", "600000"));
            await Eventually.Equal(true, () => sentinel.Ask("SENTINEL", "REPLICAS", "mymaster")!.Contains("slave-priority\n0", StringComparison.Ordinal));
        }

        lab.First.Kill();
        await Eventually.Equal(true, () => lab.Sentinels.Exists(s => s.HasLogged("-failover-abort-no-good-slave")), story: lab.Logs);
        Assert.Equal("OK", replica.Ask("CONFIG", "SET", "replica-priority", "100"));

        await Eventually.Equal("master", () => replica.Role, story: lab.Logs);
    }
}
